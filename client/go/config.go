package grove

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/protobuf/types/known/durationpb"

	"grove/client/go/grovev1"
)

const (
	responseBytesMax = 64 << 20
	secretPrefix     = "grove-secret-"
)

// Config has the settings of a [Client]. Only Servers is needed.
type Config struct {
	// Servers are members or load balancers, host:port, separated by commas. The client learns the addresses of all
	// members, and tries them in alternation with these. The list may end in a root: a:4101,b:4101/billing.
	Servers string
	// SessionTimeout is the time after which the session ends when the client has disappeared. 0 means 10 s; the
	// ensemble adjusts it to its limits.
	SessionTimeout time.Duration
	// RequestTimeout limits calls whose context has no deadline. 0 means 30 s.
	RequestTimeout time.Duration
	// Name is a human-readable name of the client, at most 200 characters. Empty means "go".
	Name string
	// User and Password authenticate with the scheme digest, unless both are empty. With a user's secret as Password,
	// they authenticate as that user.
	User, Password string
	// TLS returns the configuration for each new connection, so that renewed certificates take effect; see [TLSFiles].
	// nil means connections without TLS.
	TLS func() (*tls.Config, error)
	// Logger receives the client's background events, such as moving to another member, and warnings while the client
	// cannot connect. With nil, only those warnings are logged, to [slog.Default].
	Logger *slog.Logger
	// IgnoreMemberList makes the client connect only to Servers, for members that must be reached through a proxy.
	IgnoreMemberList bool
	// Token returns a JWT for authentication; see [TokenFile]. The client calls it in a separate goroutine, with a
	// context that ends after 10 s: well before the token expires, at least every minute, and soon after a failure. A
	// failure of Token fails only [Open]; later, requests wait for a valid token while the session continues. nil means
	// no token.
	Token func(context.Context) (string, error)
	// Root is the znode to which all paths are relative. Empty means the root in Servers, or none.
	Root string
	// Continue makes the client open a new session when its session has expired, as a long-running service needs.
	// Watches, caches and iterators such as [Client.FollowLeader] continue; the znodes of [Client.Keep] and
	// [Group.Join] are recreated. Locks and leaderships are lost, and calls in progress fail with [ErrSessionExpired].
	// Without Continue the client ends with its session.
	Continue bool
	// Trace returns the headers traceparent and tracestate of W3C Trace Context for the context of a call, so that the
	// spans of the members join the caller's trace. Empty values, and those that are not valid, mean none.
	Trace func(context.Context) (traceparent, tracestate string)
	// Zone makes the client prefer the members whose zone setting has this value. The client uses other members while
	// none in the zone is ready, and moves back automatically, which [Client.States] shows as a short suspension. Empty
	// means no preference.
	Zone string
}

// String describes the settings without the password, so that they can be logged.
func (c Config) String() string {
	type fields Config // Has no methods, so that formatting does not call String again.
	if c.Password != "" {
		c.Password = "(hidden)"
	}
	return fmt.Sprintf("%+v", fields(c))
}

// GoString keeps the password out of the format %#v.
func (c Config) GoString() string {
	return "grove.Config" + c.String()
}

// TLSFiles returns a function for [Config] that reads files in PEM format: the certificates of the CAs that sign the
// members' certificates and, unless their paths are empty, the client's certificate and key. Certificates may also be
// in DER.
func TLSFiles(authorities, certificate, key string) func() (*tls.Config, error) {
	return func() (*tls.Config, error) {
		if authorities == "" || (certificate == "") != (key == "") {
			return nil, failure(ErrTLS, "TLSFiles needs a CA file, and either both a certificate and a key, or neither")
		}
		pem, err := readCertificates(authorities)
		if err != nil {
			return nil, err
		}
		config := &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if !config.RootCAs.AppendCertsFromPEM(pem) {
			return nil, failure(ErrTLS, "%s has no certificate in PEM format", authorities)
		}
		if certificate != "" {
			own, err := readKeyPair(certificate, key)
			if err != nil {
				return nil, err
			}
			config.Certificates = []tls.Certificate{own}
		}
		return config, nil
	}
}

// complete fills in the defaults and the root, and returns the addresses of the members.
func (c *Config) complete() ([]string, error) {
	err := cmp.Or(
		checkTimeout("SessionTimeout", c.SessionTimeout), checkTimeout("RequestTimeout", c.RequestTimeout),
		c.checkUser())
	if err != nil {
		return nil, err
	}
	if c.SessionTimeout == 0 {
		c.SessionTimeout = 10 * time.Second
	}
	if c.RequestTimeout == 0 {
		c.RequestTimeout = 30 * time.Second
	}
	if c.Name == "" {
		c.Name = "go"
	}
	if !utf8.ValidString(c.Name) || !utf8.ValidString(c.Zone) {
		return nil, failure(ErrBadArguments, "the name %q or the zone %q is not UTF-8", c.Name, c.Zone)
	}
	if c.TLS != nil {
		if _, err := c.tlsConfig(); err != nil {
			return nil, err
		}
	}
	top, err := root("").with(c.Root)
	if err != nil {
		return nil, err
	}
	addresses, top, err := parseServers(c.Servers, top)
	if err != nil {
		return nil, err
	}
	c.Root = string(top)
	return addresses, nil
}

// checkTimeout also rejects a bare number such as 10, which Go takes for nanoseconds.
func checkTimeout(name string, timeout time.Duration) error {
	if timeout != 0 && timeout < time.Millisecond {
		return failure(ErrBadArguments, "%s is %v; it must be at least 1 ms, as in 10*time.Second", name, timeout)
	}
	return nil
}

// checkUser quotes neither field, because either may hold a password.
func (c *Config) checkUser() error {
	if c.User == "" && c.Password != "" {
		return failure(ErrBadArguments, "Password is set, but needs a User")
	}
	if strings.Contains(c.User, ":") || strings.HasPrefix(c.User, secretPrefix) {
		return failure(ErrBadArguments, "User must be only a name, without ':'; put the secret in Password")
	}
	return nil
}

func (c *Config) tlsConfig() (*tls.Config, error) {
	config, err := c.TLS()
	var known *Error
	if err == nil || errors.As(err, &known) {
		return config, err
	}
	problem := failure(ErrTLS, "Config.TLS failed: %v", err)
	problem.cause = err
	return nil, problem
}

// events returns the logger for background events.
func (c *Config) events() *slog.Logger {
	return cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
}

// outages returns the logger for warnings about the connection, which a waiting call cannot report.
func (c *Config) outages() *slog.Logger {
	return cmp.Or(c.Logger, slog.Default())
}

func (c *Config) open() *grovev1.Open {
	return &grovev1.Open{ClientName: c.Name, Timeout: durationpb.New(c.SessionTimeout), Zone: c.Zone}
}

// connection prepares a socket for one stream. gRPC may not dial a second socket, because the session decides where to
// connect.
func (c *Config) connection(member string, socket net.Conn) (*grpc.ClientConn, error) {
	security := insecure.NewCredentials()
	if c.TLS != nil {
		config, err := c.tlsConfig()
		if err != nil {
			return nil, err
		}
		security = credentials.NewTLS(config)
	}
	var isUsed atomic.Bool
	return grpc.NewClient("passthrough:///"+member,
		grpc.WithContextDialer(func(context.Context, string) (net.Conn, error) {
			if isUsed.Swap(true) {
				return nil, net.ErrClosed
			}
			return socket, nil
		}),
		grpc.WithTransportCredentials(security),
		grpc.WithDisableServiceConfig(),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(responseBytesMax)))
}

func (c *Config) identify(ctx context.Context) context.Context {
	if c.User == "" {
		return ctx
	}
	proof := base64.StdEncoding.EncodeToString([]byte(c.User + ":" + c.Password))
	return metadata.AppendToOutgoingContext(ctx, "authorization", "Basic "+proof)
}
