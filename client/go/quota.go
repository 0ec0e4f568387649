package grove

import (
	"context"

	"google.golang.org/protobuf/proto"

	"grove/client/go/grovev1"
)

// Quota returns the quota of a path and its usage. Errors: [ErrNoNode] when it has none.
func (c *Client) Quota(ctx context.Context, path string, options ...ReadOption) (QuotaUsage, error) {
	read, request := c.reader(path, options)
	get := &grovev1.GetQuotaRequest{Path: path, Read: read}
	response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_GetQuota{GetQuota: get}})
	if err != nil {
		return QuotaUsage{}, err
	}
	return usageOf(response.GetGetQuota().GetUsage()), nil
}

// Quotas returns the quotas at and below a path with their usage, sorted by path.
func (c *Client) Quotas(ctx context.Context, path string, options ...ReadOption) ([]QuotaUsage, error) {
	read, request := c.reader(path, options)
	return collect(paged(func(token string) (quotas []QuotaUsage, next string, err error) {
		list := &grovev1.ListQuotasRequest{Path: path, Read: read, PageToken: token}
		response, err := request(ctx, &grovev1.Request{Operation: &grovev1.Request_ListQuotas{ListQuotas: list}})
		for _, usage := range response.GetListQuotas().GetQuotas() {
			quotas = append(quotas, usageOf(usage))
		}
		return quotas, response.GetListQuotas().GetNextPageToken(), err
	}))
}

func usageOf(usage *grovev1.QuotaUsage) QuotaUsage {
	limits := usage.GetQuota()
	return QuotaUsage{
		SoftCount: limits.SoftCount, SoftBytes: limits.SoftBytes,
		HardCount: limits.HardCount, HardBytes: limits.HardBytes,
		Path: usage.GetPath(), Count: usage.GetCount(), Bytes: usage.GetBytes(),
	}
}

// SetQuota limits the subtree at a path, which need not exist. A quota without any limit is removed.
func (c *Client) SetQuota(ctx context.Context, path string, quota Quota) error {
	limits := proto.CloneOf(&grovev1.Quota{ // The write may be resent after the caller has changed the numbers.
		SoftCount: quota.SoftCount, SoftBytes: quota.SoftBytes,
		HardCount: quota.HardCount, HardBytes: quota.HardBytes,
	})
	set := &grovev1.SetQuotaRequest{Path: path, Quota: limits}
	_, err := c.request(ctx, &grovev1.Request{Operation: &grovev1.Request_SetQuota{SetQuota: set}})
	return err
}
