import test from 'ava'
import * as fc from 'fast-check'
import {toClientNetwork} from '#lib'
import {calculateBackoffSeconds, signInRateLimits, toSafeRedirectPath} from '#services/accounts/sign-in/sign-in.ts'

test('the redirect after sign-in rejects external and malformed URLs, and keeps local paths', (t) => {
  for (const to of [
    'https://evil.example/',
    '//evil.example',
    '/\\evil.example',
    '\\\\evil.example',
    '/\t/evil.example',
    '/%0d%0aSet-Cookie:x',
    'javascript:alert(1)',
    'accounts',
    '',
    '/..//evil.example',
    '/./\\evil.example',
    '/sign-out',
    '/sign-in?to=/x',
    undefined,
    ['/accounts'],
  ])
    t.false(/evil|sign|javascript|^[^/]/.test(toSafeRedirectPath(to)), String(to))
  t.is(toSafeRedirectPath('/accounts?q=ก&state=open'), '/accounts?q=%E0%B8%81&state=open')
  t.is(toSafeRedirectPath('/audit/findings/7#top'), '/audit/findings/7')
})

test('for any input, the redirect after sign-in stays on the same host', async (t) => {
  await fc.assert(
    fc.property(
      fc.oneof(fc.string(), fc.string({unit: fc.constantFrom('/', '\\', '.', ':', '@', 'a', '\t', ' ', '%')})),
      (to) => {
        const path = toSafeRedirectPath(to)
        t.is(new URL(path, 'http://mukda.example').host, 'mukda.example')
        t.true(path.startsWith('/') && !path.startsWith('//'))
      },
    ),
    {numRuns: 2000},
  )
})

test('the sign-in delay starts after the allowed failures, doubles each time, and never exceeds its maximum', async (t) => {
  t.deepEqual(
    [1, 4, 5, 6, 7].map((failures) => calculateBackoffSeconds(failures, signInRateLimits.pair)),
    [0, 0, 5, 10, 20],
  )
  await fc.assert(
    fc.property(
      fc.integer({min: 0, max: 1e9}),
      fc.constantFrom(...Object.values(signInRateLimits)),
      (failures, limit) => {
        const wait = calculateBackoffSeconds(failures, limit)
        t.true(wait >= 0 && wait <= limit.most)
        t.true(calculateBackoffSeconds(failures + 1, limit) >= wait)
      },
    ),
  )
})

test('the count of failed sign-ins for an account across all IP addresses never causes a delay by itself', (t) => {
  t.is(calculateBackoffSeconds(1_000_000, signInRateLimits.account), 0)
})

test('IPv6 addresses are grouped by their /64 network, in any notation', (t) => {
  t.is(toClientNetwork('203.0.113.7'), '203.0.113.7')
  t.is(toClientNetwork('2001:db8:0:7::1'), toClientNetwork('2001:0DB8::7:ffff:1:2:3'))
  t.not(toClientNetwork('2001:db8:0:7::1'), toClientNetwork('2001:db8:0:8::1'))
  t.is(toClientNetwork('::1'), '0:0:0:0::/64')
})
