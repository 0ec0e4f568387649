package grove_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

const (
	stepLimit = time.Minute
	atATime   = 8
)

type object = map[string]any

// TestScenarios plays client/scenarios, whose README defines each step, on members of its own.
func TestScenarios(t *testing.T) {
	files := must(filepath.Glob("../scenarios/*.json"))(t)
	if len(files) == 0 {
		t.Skip("the scenarios are not part of the module")
	}
	members := start(t, 3)
	t.Setenv("GROVE_KILL_LEADER", "exec "+os.Args[0])
	t.Setenv("GROVE_TEST_CHILD", "kill "+string(must(json.Marshal(members))(t)))
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".json")
		if strings.HasSuffix(name, ".schema") {
			continue
		}
		if file != files[len(files)-1] { // The last one kills a member, and the ensemble can lose only one.
			t.Run(name+" below a root", func(t *testing.T) { play(t, file, members.Servers+"/a/root") })
		}
		t.Run(name, func(t *testing.T) { play(t, file, members.Servers) })
	}
}

func play(t *testing.T, file, servers string) {
	var scenario struct {
		Needs string
		Steps []object
	}
	check(json.Unmarshal(must(os.ReadFile(file))(t), &scenario))
	if scenario.Needs != "" {
		t.Skip("this client has no " + scenario.Needs)
	}
	ctx := begin(t)
	client := open(ctx, t, servers)
	if _, err := client.DeleteTree(ctx, "/s"); err != nil && !errors.Is(err, grove.ErrNoNode) {
		t.Fatal(err)
	}
	must(client.Create(ctx, "/s", nil, grove.PersistentParents))(t)
	p := &player{
		servers: servers, clients: map[string]*grove.Client{}, watches: map[string]*grove.Watch{},
		caches: map[string]*grove.Cache{}, followers: map[string]*atomic.Value{},
		begun: map[string]chan func() error{}, variables: object{},
	}
	defer p.close()
	for number, step := range scenario.Steps {
		if err := p.take(step); err != nil {
			t.Fatalf("step %d, %.300s: %v", number+1, fmt.Sprint(step), err)
		}
	}
}

type player struct {
	servers   string
	clients   map[string]*grove.Client
	watches   map[string]*grove.Watch
	caches    map[string]*grove.Cache
	followers map[string]*atomic.Value // Each has the last result.
	locks     sync.Map                 // Those that a begun step acquires are stored by another goroutine.
	begun     map[string]chan func() error
	variables object
}

func (p *player) close() {
	for _, client := range p.clients {
		_ = client.Close()
	}
}

func (p *player) take(step object) error {
	ctx, cancel := context.WithTimeout(context.Background(), stepLimit)
	if name, isEnd := step["end"].(string); isEnd {
		defer cancel()
		return (<-p.begun[name])()
	}
	name := step["client"].(string)
	if p.clients[name] == nil {
		config := grove.Config{Servers: p.servers, SessionTimeout: sessionTimeout, Name: name}
		if credential, ok := step["open"].(object); ok && credential["user"] != nil {
			config.User, config.Password = credential["user"].(string), credential["password"].(string)
		}
		client, err := grove.Open(ctx, config)
		if err != nil {
			cancel()
			return err
		}
		p.clients[name] = client
		p.variables["$session."+name] = strconv.FormatInt(client.SessionID(), 10)
	}
	act := p.action(ctx, p.clients[name], step)
	judged := make(chan func() error, 1)
	go func() {
		defer cancel()
		result, err := act()
		judged <- func() error { return p.judge(step, result, err) }
	}()
	if begin, ok := step["begin"].(string); ok {
		p.begun[begin] = judged
		return nil
	}
	return (<-judged)()
}

// judge compares the outcome of a step with the expected one.
func (p *player) judge(step object, result any, err error) error {
	outcome := object{"result": result, "error": nil}
	var known *grove.Error
	if errors.As(err, &known) {
		outcome["error"] = known.Reason
		if index, err := strconv.Atoi(known.Metadata["failed_operation"]); err == nil {
			outcome["failedOperation"] = float64(index)
		}
	} else if err != nil {
		return err
	}
	if step["lock"] != nil && (errors.Is(err, context.DeadlineExceeded) || errors.Is(err, grove.ErrNotFree)) {
		outcome["error"] = "TIMEOUT"
	}
	expected := object{"error": step["error"]}
	for _, key := range []string{"result", "failedOperation"} {
		if value, has := step[key]; has {
			expected[key] = value
		}
	}
	if problem := p.compare(expected, outcome, "the outcome"); problem != nil {
		return errors.Join(problem, err)
	}
	return nil
}

func (p *player) compare(expected, actual any, where string) error {
	if name, ok := expected.(string); ok && strings.HasPrefix(name, "$") {
		value, isKnown := p.variables[name]
		if !isKnown {
			p.variables[name] = actual
			return nil
		}
		expected = value
	}
	switch expected := expected.(type) {
	case object:
		fields, ok := actual.(object)
		if !ok {
			return fmt.Errorf("%s is %v", where, actual)
		}
		for key, value := range expected {
			if err := p.compare(value, fields[key], where+"."+key); err != nil {
				return err
			}
		}
	case []any:
		elements, ok := actual.([]any)
		if !ok || len(elements) != len(expected) {
			return fmt.Errorf("%s is %v, not %d elements", where, actual, len(expected))
		}
		for i, value := range expected {
			if err := p.compare(value, elements[i], fmt.Sprintf("%s[%d]", where, i)); err != nil {
				return err
			}
		}
	default:
		if expected != actual {
			return fmt.Errorf("%s is %#v, not %#v", where, actual, expected)
		}
	}
	return nil
}

// fill returns an action with the values in place of the variables.
func (p *player) fill(template any) any {
	switch template := template.(type) {
	case string:
		if strings.HasPrefix(template, "$") {
			return p.variables[template]
		}
	case []any:
		filled := make([]any, len(template))
		for i, value := range template {
			filled[i] = p.fill(value)
		}
		return filled
	case object:
		if text, ok := template["repeat"].(string); ok && len(template) == 2 {
			return strings.Repeat(text, int(template["times"].(float64)))
		}
		filled := object{}
		for key, value := range template {
			filled[key] = p.fill(value)
		}
		return filled
	}
	return template
}

// action returns what waits for the result of a step. A request is made before it returns, so that those of one client
// take effect in the order of the steps.
func (p *player) action(ctx context.Context, client *grove.Client, step object) func() (any, error) {
	if request, ok := p.fill(step["request"]).(object); ok {
		return p.request(ctx, client, request, step)
	}
	arguments := func(action string) object {
		filled, _ := p.fill(step[action]).(object)
		return filled
	}
	text := func(value any) string {
		result, _ := value.(string)
		return result
	}
	return func() (any, error) {
		if to := arguments("close"); to != nil {
			return nil, client.Close()
		} else if to := arguments("watch"); to != nil {
			return nil, p.watch(client, to)
		} else if name := text(step["events"]); name != "" {
			return p.events(ctx, name, len(step["result"].([]any)))
		} else if to := arguments("lock"); to != nil {
			held, err := lock(ctx, client, to)
			return p.hold(text(to["as"]), held, err)
		} else if to := arguments("elect"); to != nil {
			name, _ := base64.StdEncoding.DecodeString(text(to["name"]))
			held, err := client.Campaign(ctx, text(to["path"]), name)
			return p.hold(text(to["as"]), held, err)
		} else if name := text(step["release"]); name != "" {
			held, _ := p.locks.Load(name)
			held.(*grove.Held).Release()
			return client.Sync(ctx) // It takes effect after the release.
		} else if to := arguments("leader"); to != nil {
			name, err := client.Leader(ctx, text(to["path"]))
			if errors.Is(err, grove.ErrNoNode) {
				return object{"name": nil}, nil
			}
			return object{"name": base64.StdEncoding.EncodeToString(name)}, err
		} else if to := arguments("follow"); to != nil {
			p.follow(client, text(to["as"]), text(to["path"]))
			return nil, nil
		} else if name := text(step["leads"]); name != "" {
			return p.await(ctx, step, func() (any, error) { return p.followers[name].Load(), nil })
		} else if to := arguments("cache"); to != nil {
			cache, err := client.Cache(context.Background(), text(to["path"]))
			p.caches[text(to["as"])] = cache
			return nil, err
		} else if name := text(step["cached"]); name != "" {
			return p.await(ctx, step, func() (any, error) { return contentOf(p.caches[name]) })
		} else if to := arguments("count"); to != nil {
			return count(ctx, client.Counter(text(to["path"])), text(to["delta"]))
		} else if to := arguments("join"); to != nil {
			return nil, client.Group(text(to["path"])).Join(ctx, text(to["name"]), nil)
		} else if to := arguments("leave"); to != nil {
			return nil, client.Group(text(to["path"])).Leave(ctx, text(to["name"]))
		} else if to := arguments("members"); to != nil {
			names, err := client.Group(text(to["path"])).Members(ctx)
			members := make([]any, len(names))
			for i, name := range names {
				members[i] = name
			}
			return object{"members": members}, err
		} else if step["open"] == nil {
			return nil, errors.New("this step is unknown")
		}
		return nil, nil
	}
}

func (p *player) request(ctx context.Context, client *grove.Client, request, step object) func() (any, error) {
	text, err := json.Marshal(request)
	check(err)
	message := &grovev1.Request{}
	if err := protojson.Unmarshal(text, message); err != nil {
		return func() (any, error) { return nil, err }
	}
	several := func(times int) func() (any, error) {
		calls := make([]*grove.Call, times)
		for i := range calls {
			calls[i] = client.Start(ctx, grove.OpRequest(message))
		}
		return func() (any, error) {
			var last any
			for _, call := range calls {
				result, err := call.Wait(ctx)
				if err != nil {
					return nil, err
				}
				last = jsonOf(result.Response)
			}
			for key := range request {
				last = last.(object)[key]
			}
			return last, nil
		}
	}
	if name, ok := step["duringKill"].(string); ok {
		return func() (any, error) { return p.duringKill(name, several) }
	}
	if times, ok := step["times"].(float64); ok {
		return several(int(times))
	}
	return several(1)
}

func (p *player) duringKill(name string, several func(times int) func() (any, error)) (any, error) {
	kill := exec.Command("sh", "-c", os.Getenv("GROVE_KILL_LEADER"))
	kill.Stderr = os.Stderr
	ended := make(chan error, 1)
	go func() { ended <- kill.Run() }()
	for times := atATime; ; times += atATime {
		select {
		case err := <-ended:
			if err != nil {
				return nil, err
			}
			p.variables[name] = strconv.Itoa(times)
			return several(atATime)()
		default:
			if _, err := several(atATime)(); err != nil {
				return nil, err
			}
		}
	}
}

func (p *player) watch(client *grove.Client, arguments object) error {
	name := arguments["as"].(string)
	delete(arguments, "as")
	text, err := json.Marshal(arguments)
	check(err)
	request := &grovev1.AddWatchRequest{}
	if err := protojson.Unmarshal(text, request); err != nil {
		return err
	}
	var options []grove.WatchOption
	if request.Mode == grovev1.WatchMode_WATCH_MODE_PERSISTENT_RECURSIVE {
		options = append(options, grove.Recursive())
	}
	if request.Filter.GetWithData() {
		options = append(options, grove.WithData())
	}
	for _, kind := range request.Filter.GetTypes() {
		options = append(options, grove.Only(grove.ChangeType(kind)))
	}
	p.watches[name], err = client.Watch(context.Background(), request.Path, options...)
	return err
}

func (p *player) events(ctx context.Context, name string, number int) (any, error) {
	events := make([]any, number)
	for i := range events {
		select {
		case change := <-p.watches[name].Changes():
			event := &grovev1.WatchEvent{Type: grovev1.EventType(change.Type), Path: change.Path, Zxid: change.Zxid}
			if change.Node != nil {
				event.Node = &grovev1.EventNode{Data: change.Node.Data, Stat: messageOf(change.Node.Stat)}
			}
			events[i] = jsonOf(event)
		case <-ctx.Done():
			return nil, fmt.Errorf("only %d events: %w", i, ctx.Err())
		}
	}
	return events, nil
}

func messageOf(stat grove.Stat) *grovev1.Stat {
	return &grovev1.Stat{
		Czxid: stat.Czxid, Mzxid: stat.Mzxid, Pzxid: stat.Pzxid,
		CtimeMs: stat.Created.UnixMilli(), MtimeMs: stat.Modified.UnixMilli(),
		Version: stat.Version, Cversion: stat.Cversion, Aversion: stat.Aversion,
		EphemeralOwner: stat.EphemeralOwner,
		DataLength:     int32(stat.DataLength), NumChildren: int32(stat.NumChildren),
		TtlMs: stat.TTL.Milliseconds(),
	}
}

func jsonOf(message proto.Message) any {
	text, err := protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(message)
	check(err)
	var result any
	check(json.Unmarshal(text, &result))
	return result
}
