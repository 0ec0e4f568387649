package grove_test

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"

	grove "grove/client/go"
	"grove/client/go/grovev1"
)

var (
	encode      = base64.RawURLEncoding.EncodeToString
	adminSecret = "grove-secret-" + encode(make([]byte, 32))
)

// guarded is a member that accepts tokens signed with a test key. Only the group team may use its closed paths.
type guarded struct {
	servers string
	key     *ecdsa.PrivateKey
}

// newIssuer returns a signing key, and the setting that makes members accept its tokens.
func newIssuer(t *testing.T) (key *ecdsa.PrivateKey, setting string) {
	t.Helper()
	key = must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))(t)
	point, directory := must(key.PublicKey.ECDH())(t).Bytes(), t.TempDir()
	save(filepath.Join(directory, "keys.json"), fmt.Sprintf(
		`{"keys": [{"kty": "EC", "crv": "P-256", "kid": "1", "x": %q, "y": %q}]}`, encode(point[1:33]), encode(point[33:])))
	issuers := filepath.Join(directory, "issuers.properties")
	save(issuers, "test.issuer=https://issuer.example\ntest.audience=grove\ntest.keys=keys.json\n")
	return key, "jwt.issuers.file=" + issuers
}

func startGuarded(ctx context.Context, t *testing.T) *guarded {
	t.Helper()
	key, setting := newIssuer(t)
	g := &guarded{start(t, 1, "--set", setting, "--set", "first.administrator=ip:127.0.0.1").Servers, key}

	hash := sha256.Sum256([]byte(adminSecret))
	secret := &grovev1.AddSecret{User: "admin", Sha256: hash[:]}
	g.change(ctx, t, &grovev1.AccessEdit{Edit: &grovev1.AccessEdit_AddUser{AddUser: "admin"}},
		&grovev1.AccessEdit{Edit: &grovev1.AccessEdit_AddSecret{AddSecret: secret}})
	admin := must(grove.Open(ctx, g.admin()))(t)
	defer admin.Close()
	must(admin.SetACL(ctx, "/zookeeper", grove.ACL{{Scheme: "user", ID: "admin", Permissions: "rwcda"}}))(t)
	ctx = asAdmin(ctx)
	for role, member := range map[string]*grovev1.Identity{
		"admins": {Scheme: "user", Id: "admin"}, "team": {Scheme: "group", Id: "test/team"},
	} {
		g.change(ctx, t, &grovev1.AccessEdit{Edit: &grovev1.AccessEdit_AddRole{AddRole: role}},
			&grovev1.AccessEdit{Edit: &grovev1.AccessEdit_Bind{Bind: &grovev1.Binding{Role: role, Member: member}}})
	}
	all := []grovev1.Permission{grovev1.Permission_PERMISSION_READ, grovev1.Permission_PERMISSION_WRITE,
		grovev1.Permission_PERMISSION_CREATE, grovev1.Permission_PERMISSION_DELETE}
	for _, path := range []string{"/team", "/revoked", "/limited"} {
		must(admin.Create(ctx, path, nil))(t)
		closed := &grovev1.ClosedPath{Path: path, Mode: grovev1.PathMode_PATH_MODE_CLOSED}
		g.change(ctx, t, grant("admins", path, all), grant("team", path, all),
			&grovev1.AccessEdit{Edit: &grovev1.AccessEdit_SetMode{SetMode: closed}})
	}
	return g
}

func asAdmin(ctx context.Context) context.Context {
	proof := base64.StdEncoding.EncodeToString([]byte("admin:" + adminSecret))
	return metadata.AppendToOutgoingContext(ctx, "authorization", "Basic "+proof)
}

func grant(role, path string, permissions []grovev1.Permission) *grovev1.AccessEdit {
	set := &grovev1.SetGrant{Role: role, Grant: &grovev1.Grant{Path: path, Permissions: permissions}}
	return &grovev1.AccessEdit{Edit: &grovev1.AccessEdit_SetGrant{SetGrant: set}}
}

func (g *guarded) change(ctx context.Context, t *testing.T, edits ...*grovev1.AccessEdit) {
	t.Helper()
	connection := must(grpc.NewClient("passthrough:///"+g.servers,
		grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy()))(t)
	defer connection.Close()
	must(grovev1.NewAccessServiceClient(connection).ChangeAccess(ctx, &grovev1.ChangeAccessRequest{Edits: edits}))(t)
}

func (g *guarded) admin() grove.Config {
	return grove.Config{Servers: g.servers, SessionTimeout: sessionTimeout, User: "admin", Password: adminSecret}
}

func (g *guarded) with(token string) grove.Config {
	supplier := func(context.Context) (string, error) { return token, nil }
	return grove.Config{Servers: g.servers, SessionTimeout: sessionTimeout, Token: supplier}
}

func (g *guarded) token(subject, audience string, end time.Time) string {
	claims := fmt.Appendf(nil, `{"iss": "https://issuer.example", "aud": %q, "sub": %q, "groups": ["team"], "exp": %d}`,
		audience, subject, end.Unix())
	text := encode([]byte(`{"alg": "ES256", "kid": "1"}`)) + "." + encode(claims)
	hash := sha256.Sum256([]byte(text))
	r, s, err := ecdsa.Sign(rand.Reader, g.key, hash[:])
	check(err)
	return text + "." + encode(append(r.FillBytes(make([]byte, 32)), s.FillBytes(make([]byte, 32))...))
}

func (g *guarded) lasting(subject string) string {
	return g.token(subject, "grove", time.Now().Add(time.Hour))
}

func save(file, text string) {
	check(os.WriteFile(file+".new", []byte(text), 0o600))
	check(os.Rename(file+".new", file))
}

func has(ctx context.Context, t *testing.T, client *grove.Client, identity string) bool {
	t.Helper()
	scheme, id, _ := strings.Cut(identity, ":")
	return slices.Contains(must(client.Identities(ctx))(t), grove.Identity{Scheme: scheme, ID: id})
}

func TestAccess(t *testing.T) {
	g := startGuarded(begin(t), t)
	t.Run("a secret is a password", g.testSecret)
	t.Run("Open fails at once without a valid token", g.testRejections)
	t.Run("a session outlives its tokens", g.testRenewal)
	t.Run("watches and waiters end with their grant", g.testRevocation)
	t.Run("a write beyond the limit of a tenant fails once", g.testRequestLimit)
}

func (g *guarded) testSecret(t *testing.T) {
	ctx, config := begin(t), g.admin()
	equal(t, has(ctx, t, openWith(ctx, t, config), "user:admin"), true)
	_, err := open(ctx, t, g.servers).Get(ctx, "/team")
	fails(t, err, grove.ErrNoAuth)
	config.Password = strings.Replace(adminSecret, "A", "B", 1)
	_, err = grove.Open(ctx, config)
	fails(t, err, grove.ErrAuthFailed)
}

func (g *guarded) testRejections(t *testing.T) {
	ctx := begin(t)
	rejected := func(config grove.Config, with error, cause string) {
		t.Helper()
		_, err := grove.Open(ctx, config)
		text := fails(t, err, with).Message
		if !strings.Contains(text, cause) || strings.Contains(text, "eyJ") || errors.Is(err, context.DeadlineExceeded) {
			t.Fatal(err)
		}
	}
	rejected(g.with(g.token("app", "other", time.Now().Add(time.Hour))), grove.ErrAuthFailed, "aud")
	rejected(g.with(g.token("app", "grove", time.Now().Add(-time.Hour))), grove.ErrTokenExpired, "expired")
	rejected(g.with("Bearer "+g.lasting("app")), grove.ErrAuthFailed, "did not return a JWT")
	rejected(grove.Config{Servers: g.servers, Token: grove.TokenFile(filepath.Join(t.TempDir(), "none"))},
		grove.ErrAuthFailed, "cannot be read")
	failing := func(context.Context) (string, error) { return "", os.ErrPermission }
	rejected(grove.Config{Servers: g.servers, Token: failing}, os.ErrPermission, "token source")
}

func (g *guarded) testRenewal(t *testing.T) {
	ctx, file := begin(t), filepath.Join(t.TempDir(), "token")
	admin := openWith(ctx, t, g.admin())
	end := time.Now().Add(7 * time.Second).Truncate(time.Second)
	save(file, "\ufeff"+g.token("first", "grove", end)+"\r\n")
	client := openWith(ctx, t, grove.Config{Servers: g.servers, SessionTimeout: 9 * time.Second, Token: grove.TokenFile(file)})
	must(client.Create(ctx, "/team/me", nil, grove.Ephemeral))(t)
	held := must(client.Lock(ctx, "/team/lock"))(t)
	watch := must(client.Watch(ctx, "/team", grove.WithData()))(t)

	save(file, g.token("second", "grove", end))
	until(t, "the stream has the next token", func() bool { return has(ctx, t, client, "jwt:test/second") })
	equal(t, time.Now().Before(end), true)

	until(t, "the token has expired", func() bool { return !client.IsConnected() })
	check(os.Remove(file))
	must(admin.Set(ctx, "/team", []byte("missed")))(t)
	waiting := client.Start(ctx, grove.OpSet("/team", []byte("waited")))
	for range 2 { // Two extensions prove a heartbeat, because attaching also extends the lease once.
		leaseEnd := time.Now().Add(client.LeaseRemaining() + time.Second)
		until(t, "the lease is extended", func() bool { return client.LeaseRemaining() > time.Until(leaseEnd) })
	}
	equal(t, client.IsConnected(), false)

	save(file, g.lasting("third"))
	must(waiting.Wait(ctx))(t)
	for _, data := range []string{"missed", "waited"} {
		change := <-watch.Changes()
		equal(t, change.Type, grove.DataChanged)
		equal(t, string(change.Node.Data), data)
	}
	equal(t, must(admin.Get(ctx, "/team/me"))(t).Stat.EphemeralOwner, client.SessionID())
	equal(t, held.Context().Err(), nil)
}

func (g *guarded) testRevocation(t *testing.T) {
	ctx, config := begin(t), g.with(g.lasting("app"))
	admin, watcher, waiter := openWith(ctx, t, g.admin()), openWith(ctx, t, config), openWith(ctx, t, config)
	must(admin.Lock(ctx, "/revoked/lock"))(t)
	watch := must(watcher.Watch(ctx, "/revoked"))(t)
	cache := must(watcher.Cache(ctx, "/revoked"))(t)
	outcome := make(chan error, 1)
	go func() {
		_, err := waiter.Lock(ctx, "/revoked/lock")
		outcome <- err
	}()
	until(t, "the waiter is in the queue", func() bool { return len(must(admin.Children(ctx, "/revoked/lock"))(t)) == 2 })

	g.change(asAdmin(ctx), t, grant("team", "/revoked", nil))
	fails(t, watch.Err(), grove.ErrNoAuth)
	fails(t, <-outcome, grove.ErrNoAuth)
	until(t, "the cache has ended", func() bool { return errors.Is(cache.Err(), grove.ErrNoAuth) })
	must(watcher.Get(ctx, "/team"))(t)
}

// withholding is a member on which each stream but the first waits for a token, until the member has acknowledged a
// heartbeat with a later zxid.
type withholding struct {
	fakeMember
	watches chan *grovev1.AddWatchRequest
	isLater atomic.Bool
}

func (w *withholding) Connect(stream grovev1.SessionService_ConnectServer) error {
	isWaiting := w.isLater.Swap(true)
	for {
		frame, err := stream.Recv()
		if err != nil {
			return err
		}
		for _, response := range w.responses(frame) {
			if ack := response.GetHeartbeatAck(); ack != nil && isWaiting {
				ack.Zxid, isWaiting = fakeZxid+100, false
			} else if items := response.GetItems(); items != nil && isWaiting {
				rejection := &grovev1.Error{Reason: grovev1.ErrorReason_ERROR_REASON_ISSUER_UNAVAILABLE}
				items.Items[0].GetResponse().Result = &grovev1.Response_Error{Error: rejection}
			}
			if err := stream.Send(response); err != nil {
				return err
			}
		}
		for _, request := range frame.GetRequests().GetRequests() {
			if add := request.GetAddWatch(); add != nil {
				w.watches <- add
			}
		}
	}
}

func TestProgressBeforeTheTokenIsAcceptedSkipsNoChange(t *testing.T) {
	ctx := begin(t)
	member := &withholding{watches: make(chan *grovev1.AddWatchRequest, 10)}
	member.timeout, member.limit = shortTimeout, testLimit
	member.startAs(t, member)
	line := lineTo(t, member.address)
	token := func(context.Context) (string, error) { return "a.b.c", nil }
	must(openWith(ctx, t, grove.Config{Servers: line.address, Token: token}).Watch(ctx, "/app"))(t)
	<-member.watches
	line.cut()
	line.mend()
	select {
	case again := <-member.watches:
		equal(t, again.GetFromZxid(), fakeZxid)
	case <-ctx.Done():
		t.Fatal("the watch is not added again")
	}
}
