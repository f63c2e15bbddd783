//go:build go1.25

// Chooses the deviation that most likely caused a failure. Each function returns nil if the run has
// no evidence for one.

package harness

import "slices"

func firstDeviation(relevant func(rule string, what *sentence) bool) *deviation {
	for _, d := range deviations {
		if relevant(d.Rule, d.What) {
			return d
		}
	}
	return nil
}

func causeOfTwoLeaders(term int) *deviation {
	rules := []string{"one-vote", "persist-vote", "majority-vote", "higher-term", "stale-term"}
	return firstDeviation(func(rule string, what *sentence) bool {
		return slices.Contains(rules, rule) && what.Term == term
	})
}

// causeOfDivergence explains why two servers, or a server and Start, disagree about an index.
func causeOfDivergence(index int) *deviation {
	return firstDeviation(func(rule string, what *sentence) bool {
		switch rule {
		case "up-to-date":
			leader, won := leaders[what.Term]
			return won && leader.Server == what.Other
		case "majority-vote", "higher-term", "stale-term":
			return true
		case "persist", "append":
			return what.Index <= index && what.Say != "forgets-term"
		case "consistency-check":
			return true // It can hide a conflict at any earlier index.
		case "majority-commit":
			return what.Index >= index // It commits all earlier entries too.
		case "follower-commit", "commit-term":
			return what.Index == index
		}
		return false
	})
}

// causeOfMisplacedEntry explains why the apply channel has an index that the service does not expect.
func (in *instance) causeOfMisplacedEntry(index int) *deviation {
	if saved, ok := in.undelivered[index-1]; ok && index > in.applied {
		return misorderedSnapshot(sentence{Say: "entry-before-snapshot", Count: index}, saved)
	}
	if index > 0 && index <= in.applied && in.installed.Index == in.applied {
		return misorderedSnapshot(sentence{Say: "entry-after-snapshot", Count: index}, in.installed)
	}
	return in.causeOfDisorder("apply")
}

// causeOfOldSnapshot explains why the apply channel has a snapshot that is behind the service.
func (in *instance) causeOfOldSnapshot(index int) *deviation {
	if saved, ok := in.undelivered[index]; ok {
		return misorderedSnapshot(sentence{Say: "snapshot-overtaken", Count: in.applied}, saved)
	}
	return in.causeOfDisorder("install")
}

// misorderedSnapshot takes the server, the index and the time from an event of the snapshot.
func misorderedSnapshot(what, event sentence) *deviation {
	what.Server, what.Index, what.At = event.Server, event.Index, event.At
	return &deviation{Rule: "snapshot-order", What: &what, Cited: []sentence{event}}
}

// causeOfDisorder returns the rule that the apply channel itself shows to be broken, unless the
// first message after a restart is wrong: the cause may then lie in what was saved.
func (in *instance) causeOfDisorder(rule string) *deviation {
	if !in.hasApplied && int(in.owner) > len(servers) {
		return firstDeviation(func(rule string, what *sentence) bool { return rule == "keep-snapshot" && what.Server == in.id })
	}
	return &deviation{Rule: rule}
}

func causeOfBadSnapshot() *deviation {
	return firstDeviation(func(rule string, _ *sentence) bool { return rule == "keep-snapshot" })
}

func causeOfFlood() *deviation {
	return firstDeviation(func(rule string, what *sentence) bool { return rule == "retry" && what.Count == floodRetries })
}

// causeOfNoProgress takes the name of the sentence that describes the failure.
func causeOfNoProgress(symptom string) *deviation {
	if symptom == "no-leader" && result.Inputs == 0 && len(servers) > 1 && highestTerm() == 0 {
		return &deviation{Rule: "timeout", What: &sentence{Say: "no-requests"}}
	}
	for _, s := range servers {
		// The request is the latest of many, so the server has had time to adopt its term.
		if m := s.accepted; symptom == "no-agreement" && m != nil && m.arrival.At > recoveryAt.Seconds() && m.term() > s.running.term {
			return deviate("higher-term", sentence{Say: "keeps-term", Server: s.id, Term: m.term(), Count: s.running.term}, m)
		}
	}
	return firstDeviation(func(rule string, what *sentence) bool {
		return rule == "retry" && what.At > recoveryAt.Seconds() && leaders[highestTerm()].Server == what.Server
	})
}
