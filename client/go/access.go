package grove

import (
	"context"

	"grove/client/go/grovev1"
)

// ACL returns the access control list of a znode.
func (c *Client) ACL(ctx context.Context, path string, options ...ReadOption) (ACL, Stat, error) {
	read, request := c.reader(path, options)
	get := &grovev1.GetAclRequest{Path: path, Read: read}
	response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_GetAcl{GetAcl: get}})
	if err != nil {
		return nil, Stat{}, err
	}
	return aclOf(response.GetGetAcl().GetAcl()), statOf(response.GetGetAcl().GetStat()), nil
}

// SetACL sets the ACL of a znode.
func (c *Client) SetACL(ctx context.Context, path string, acl ACL) (Stat, error) {
	list, err := acl.message()
	if err != nil {
		return Stat{}, err
	}
	set := &grovev1.SetAclRequest{Path: path, Acl: list}
	response, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_SetAcl{SetAcl: set}})
	return statOf(response.GetSetAcl().GetStat()), err
}

// Identity is an authenticated identity of a client, in the form that an [ACLEntry] uses.
type Identity struct {
	// Scheme and ID name the identity, such as user and billing.
	Scheme, ID string
}

// Identities returns this client's identities.
func (c *Client) Identities(ctx context.Context) ([]Identity, error) {
	operation := &grovev1.Request_WhoAmI{WhoAmI: &grovev1.WhoAmIRequest{}}
	response, err := c.request(ctx, &grovev1.Request{Operation: operation})
	var identities []Identity
	for _, one := range response.GetWhoAmI().GetIdentities() {
		identities = append(identities, Identity{Scheme: one.Scheme, ID: one.Id})
	}
	return identities, err
}
