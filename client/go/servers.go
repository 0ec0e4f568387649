package grove

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// notAnEntry matches what a URL can have besides host, port and path: a query, parameters, or a user.
	notAnEntry = regexp.MustCompile(`\?|[;&\s].*=|^[^/]*=|@.*:[0-9]`)
	// harmlessEntry matches a malformed address that has no room for a password, so that an error may quote it.
	harmlessEntry = regexp.MustCompile(`^(\w+://)?([\w.-]*|[0-9a-fA-F:.\[\]]*):[0-9]{1,5}/?$`)
)

// parseServers returns the addresses in a server list, each once, and the root that the list and top agree on.
func parseServers(servers string, top root) ([]string, root, error) {
	entries := strings.Split(servers, ",")
	for i, entry := range entries {
		entries[i] = strings.TrimSpace(entry)
	}
	if slices.ContainsFunc(entries, notAnEntry.MatchString) {
		return nil, "", failure(ErrBadArguments, "an address is not host:port; put credentials in User and Password")
	}
	var addresses []string
	for i, entry := range entries {
		address, _, _ := strings.Cut(entry, "/")
		if !isAddress(address) {
			if harmlessEntry.MatchString(entry) {
				return nil, "", failure(ErrBadArguments, "the address %q is not host:port", entry)
			}
			return nil, "", failure(ErrBadArguments, "the address at position %d is not host:port", i+1)
		}
		var err error
		if top, err = top.with(entry[len(address):]); err != nil {
			return nil, "", err
		}
		if !slices.Contains(addresses, address) {
			addresses = append(addresses, address)
		}
	}
	return addresses, top, nil
}
