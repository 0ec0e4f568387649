package grove_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// The first example of the README is a program. Each other one is the body of a function with ctx and client.
const readmeRest = `package main

import ("context"; "errors"; "fmt"; "log"; "os"; "time"; grove "grove/client/go")

func writeReport(context.Context, int64) {}
func lead(context.Context) {}

func init() {
	ctx := context.Background()
	client, err := grove.Open(ctx, grove.Config{Servers: os.Getenv("GROVE_SERVERS")})
	if err != nil { log.Fatal(err) }
	defer client.Close()
	for i, example := range []func(context.Context, *grove.Client) error{%s} {
		if err := example(ctx, client); err != nil { log.Fatal("example ", i+2, ": ", err) }
	}
}
`

func TestTheExamplesOfTheREADMERun(t *testing.T) {
	ctx := begin(t)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(string(must(os.ReadFile("README.md"))(t)), -1)
	first := regexp.MustCompile(`Servers: ".*"`).ReplaceAllString(blocks[0][1], fmt.Sprintf("Servers: %q", ensemble.Servers))
	examples := ""
	for _, block := range blocks[1:] {
		body := block[1]
		if strings.Contains(body, "TLSFiles") { // It is only compiled; TestTLS and TestAccess have the members for it.
			body = "if false {\n" + body + "}\n"
		}
		examples += "func(ctx context.Context, client *grove.Client) error {\n" + body + "return nil\n},"
	}
	folder := t.TempDir()
	program, rest := filepath.Join(folder, "main.go"), filepath.Join(folder, "rest.go")
	check(os.WriteFile(program, []byte(first), 0o600))
	check(os.WriteFile(rest, fmt.Appendf(nil, readmeRest, examples), 0o600))
	if output, err := exec.CommandContext(ctx, "go", "run", program, rest).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
}
