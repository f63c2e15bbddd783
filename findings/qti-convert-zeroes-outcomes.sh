#!/bin/bash
# Converting a QTI 2.1 package to QTI 3 adds scoring rules that the item did not have.
#
# Version:   @citolab/qti-convert 0.3.52, from npm.
# Behaviour: qti-convert-pkg puts a rule in front of the response processing for every outcome that
#            the item sets. The rule assigns the integer 0, whatever the outcome's type and default.
# Seen:      SCORE has the default 1, and is set only for a wrong answer. After the conversion it is
#            first set to 0, so no answer scores. FEEDBACK, an identifier, is set to an integer.
#
# Needs npm and python3.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
npm install --silent --ignore-scripts --no-audit --prefer-offline --prefix . @citolab/qti-convert@0.3.52

cat >imsmanifest.xml <<'END'
<manifest xmlns="http://www.imsglobal.org/xsd/imscp_v1p1" identifier="m"><organizations/><resources>
<resource identifier="i" type="imsqti_item_xmlv2p1" href="i.xml"><file href="i.xml"/></resource>
</resources></manifest>
END
cat >i.xml <<'END'
<assessmentItem xmlns="http://www.imsglobal.org/xsd/imsqti_v2p1" identifier="i" title="i" adaptive="false" timeDependent="false">
<responseDeclaration identifier="RESPONSE" cardinality="single" baseType="identifier"/>
<outcomeDeclaration identifier="SCORE" cardinality="single" baseType="float"><defaultValue><value>1</value></defaultValue></outcomeDeclaration>
<outcomeDeclaration identifier="FEEDBACK" cardinality="single" baseType="identifier"/>
<itemBody><choiceInteraction responseIdentifier="RESPONSE" shuffle="false" maxChoices="1">
<simpleChoice identifier="A">right</simpleChoice><simpleChoice identifier="B">wrong</simpleChoice>
</choiceInteraction></itemBody>
<responseProcessing><responseCondition><responseIf>
<match><variable identifier="RESPONSE"/><baseValue baseType="identifier">B</baseValue></match>
<setOutcomeValue identifier="SCORE"><baseValue baseType="float">0</baseValue></setOutcomeValue>
<setOutcomeValue identifier="FEEDBACK"><baseValue baseType="identifier">B</baseValue></setOutcomeValue>
</responseIf></responseCondition></responseProcessing>
</assessmentItem>
END
python3 -m zipfile -c a.zip imsmanifest.xml i.xml
node_modules/.bin/qti-convert-pkg a.zip >/dev/null
added=$(python3 - <<'END'
import xml.etree.ElementTree as ElementTree
import zipfile
item = ElementTree.fromstring(zipfile.ZipFile("a-qti3.zip").read("i.xml"))
rules = item.findall("{*}qti-response-processing/{*}qti-set-outcome-value")
print(*sorted(f"{rule.get('identifier')}={rule[0].get('base-type')}:{rule[0].text}" for rule in rules))
END
)
echo "unconditional rules after the conversion: $added"
[ "$added" = "FEEDBACK=integer:0 SCORE=integer:0" ]
