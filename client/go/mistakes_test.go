package grove_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"sync"
	"testing"
	"time"

	grove "grove/client/go"
)

const mistakeTimeout = 5 * time.Second

// mistake is a case of the table that client/scenarios/README.md describes.
type mistake struct {
	Name, Call, Path string
	Settings         struct{ Servers, CA, Cert, Key, User, Password, TokenFile string }
	Waits            bool
	Error            []string
}

func TestMistakes(t *testing.T) {
	servers := exec.Command("python3", "../scenarios/mistakes.py", launcher)
	servers.Stderr = os.Stderr
	input, output := must(servers.StdinPipe())(t), must(servers.StdoutPipe())(t)
	check(servers.Start())
	t.Cleanup(func() { check(errors.Join(input.Close(), servers.Wait())) })
	var cases []mistake
	decoder := json.NewDecoder(output)
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&cases); err != nil {
		t.Fatal(err)
	}
	begin(t)
	for _, one := range cases {
		if !one.Waits {
			t.Run(one.Name+"/"+one.Call, one.run)
		}
	}
	var running sync.WaitGroup
	for _, one := range cases { // With t.Parallel, only as many cases as there are cores would run at a time.
		if one.Waits {
			running.Go(func() { t.Run(one.Name+"/"+one.Call, one.run) })
		}
	}
	running.Wait()
}

func (m mistake) run(t *testing.T) {
	tooLate := time.AfterFunc(5*mistakeTimeout, func() { t.Error("the case has not ended in time") })
	err := m.try(t.Context())
	tooLate.Stop()
	t.Log(err)
	var known *grove.Error
	if len(m.Error) == 0 {
		equal(t, err, nil)
	} else if !errors.As(err, &known) || known.Is(grove.ErrNotFree) {
		t.Fatal("expected an error of the library that is not an answer")
	}
	for _, pattern := range m.Error {
		if !regexp.MustCompile("(?i)" + pattern).MatchString(known.Message) {
			t.Errorf("the message does not match %s", pattern)
		}
	}
}

// try returns nil if the call gives the answer that is expected without a mistake.
func (m mistake) try(ctx context.Context) error {
	settings := m.Settings
	config := grove.Config{
		Servers: settings.Servers, User: settings.User, Password: settings.Password, RequestTimeout: mistakeTimeout,
	}
	if settings.CA != "" {
		config.TLS = grove.TLSFiles(settings.CA, settings.Cert, settings.Key)
	}
	if settings.TokenFile != "" {
		config.Token = grove.TokenFile(settings.TokenFile)
	}
	client, err := grove.Open(ctx, config)
	if err != nil {
		return err
	}
	defer client.Close() //nolint:errcheck // Only the outcome of the call matters.
	switch m.Call {
	case "exists":
		var exists bool
		if _, exists, err = client.Exists(ctx, m.Path); exists {
			return errors.New("the znode exists")
		}
	case "create":
		_, err = client.Create(ctx, m.Path, nil)
	case "leader":
		if _, err = client.Leader(ctx, m.Path); err == nil {
			return errors.New("there is a leader")
		} else if errors.Is(err, grove.ErrNoNode) {
			return nil
		}
	case "tryLock":
		_, err = client.TryLock(ctx, m.Path)
	case "timedLock":
		waiting, cancel := context.WithTimeout(ctx, mistakeTimeout)
		defer cancel()
		_, err = client.Lock(waiting, m.Path)
	default:
		return fmt.Errorf("the call %s is unknown", m.Call)
	}
	return err
}
