package trace

import (
	"regexp"
	"slices"
	"strings"
)

const maxFrames = 12

var (
	crashText = regexp.MustCompile(`(?ms)^(?:panic|fatal error): (?:runtime error: )?(.*?)(?:\n\[signal |\n\nruntime stack:|\n\ngoroutine \d|\z)`)
	goroutine = regexp.MustCompile(`(?ms)^goroutine \d.*?(?:\n\n|\ncreated by |\z)`)
	call      = regexp.MustCompile(`(?m)^(.+)\(.*\)\n\t.*(` + marker + `\S+)`)
	address   = regexp.MustCompile(`0x[0-9a-f]{6,}`)
)

// ParseCrash returns the message and the student's frames, innermost first,
// of what a Go program printed as it died.
func ParseCrash(output string) (text string, frames []string) {
	if match := crashText.FindStringSubmatch(output); match != nil {
		text = address.ReplaceAllString(strings.TrimSpace(match[1]), "(address)")
	}
	frames = []string{}
	for _, match := range call.FindAllStringSubmatch(goroutine.FindString(output), -1) {
		frame, ok := newFrame(match[2], match[1])
		line := frame.At + " in " + frame.Function
		// Recursion would fill the list with the same few lines.
		if ok && len(frames) < maxFrames && !slices.Contains(frames, line) {
			frames = append(frames, line)
		}
	}
	return text, frames
}
