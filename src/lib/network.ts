/** Returns the network that identifies one client: the IPv4 address itself, or the /64 prefix of an IPv6 address. */
export const toClientNetwork = (address: string): string =>
  address.includes(':') ? `${expandIpv6(address).slice(0, 4).join(':')}::/64` : address

function expandIpv6(address: string): string[] {
  const [head = '', tail] = address.split('::')
  const groups = (part: string | undefined) => (part ? part.split(':') : [])
  const first = groups(head)
  const last = groups(tail)
  const between = tail === undefined ? [] : Array<string>(Math.max(0, 8 - first.length - last.length)).fill('0')
  return [...first, ...between, ...last].map((group) => group.toLowerCase().replace(/^0+(?=.)/, ''))
}
