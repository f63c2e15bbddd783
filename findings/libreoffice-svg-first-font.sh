#!/bin/bash
# LibreOffice reads only the first name in an SVG's font-family.
#
# Version:   LibreOffice 7.4.7, Debian 12's packages 4:7.4.7-1+deb12u14.
# Behaviour: where the first font of the list is not installed, it takes its own stand-in, though
#            the second one is installed. Browsers and librsvg take the second one.
# Seen:      "'Liberation Serif'" gives LiberationSerif, "Absent,'Liberation Serif'" gives DejaVuSans.
# For us:    render/widgets/svg_canvas.cpp puts the font that matters first, text by text.
#
# Needs apt-get's lists, pdffonts, and the libraries that these packages depend on.
set -euo pipefail
version=4:7.4.7-1+deb12u14
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
apt-get download -qq {libreoffice-{core,common,draw},ure,uno-libs-private}="$version" \
    libuno-{sal3,cppu3,cppuhelpergcc3-3,salhelpergcc3-3,purpenvhelpergcc3-3}="$version" \
    fonts-liberation2=2.1.5-1 fonts-dejavu-core=2.37-6 2>/dev/null
for package in *.deb; do dpkg-deb -x "$package" root; done
office=$folder/root/usr/lib/libreoffice
sed -i "s#file:///usr/lib/libreoffice#file://$office#; s#file:///etc/libreoffice/registry#file://$office/share/.registry#g" \
    "$office/program/fundamentalrc"
echo "<fontconfig><dir>$folder/root/usr/share/fonts</dir><cachedir>$folder</cachedir></fontconfig>" >fonts.conf

font_for() {
    echo "<svg xmlns='http://www.w3.org/2000/svg' width='200' height='50'>
        <text y='30' font-family=\"$1\">term 1</text></svg>" >word.svg
    HOME=$folder FONTCONFIG_FILE=$folder/fonts.conf "$office/program/soffice" --headless \
        --convert-to pdf word.svg >/dev/null 2>&1
    pdffonts word.pdf | sed -n 's/^[A-Z]*+\([^ ]*\).*/\1/p'
}
alone=$(font_for "'Liberation Serif'")
second=$(font_for "Absent,'Liberation Serif'")
echo "named alone: $alone; named second: $second"
[ "$alone" = LiberationSerif ] && [ "$second" = DejaVuSans ]
