import test from 'ava'
import * as fc from 'fast-check'
import {
  findAvailableReviewMethod,
  listReviewMethodStatuses,
  type ReviewerEligibilityParams,
} from '#modules/audit/fieldwork/programme/review-method.ts'

const somchai = {accountId: 'somchai', officialId: 'o-somchai'}
const malee = {accountId: 'malee', officialId: 'o-malee'}

const asked = (more: Partial<ReviewerEligibilityParams> = {}): ReviewerEligibilityParams => ({
  auditors: [somchai, malee],
  preparerIds: ['somchai'],
  peers: [],
  preparedOn: '2027-01-10',
  today: '2027-01-20',
  secondLookDays: 3,
  ...more,
})
const openWays = (of: ReviewerEligibilityParams) =>
  listReviewMethodStatuses(of)
    .filter(({open}) => open)
    .map(({way}) => way)

test('when another auditor of the unit can review, a self-check is not allowed', (t) => {
  t.deepEqual(openWays(asked()), ['colleague'])
  t.is(findAvailableReviewMethod(asked(), 'malee'), 'colleague')
  t.is(findAvailableReviewMethod(asked(), 'somchai'), null)
})

test('a working paper’s preparer cannot review it, even when recorded by personnel ID instead of account ID', (t) => {
  const anan = {accountId: 'anan', officialId: 'o-anan'}
  const three = asked({auditors: [somchai, malee, anan], preparerIds: ['somchai', 'o-malee']})
  t.is(findAvailableReviewMethod(three, 'malee'), null)
  t.is(findAvailableReviewMethod(three, 'anan'), 'colleague')
})

test('a sole auditor may self-check only once the waiting period has passed', (t) => {
  const alone = asked({auditors: [somchai], today: '2027-01-12'})
  t.is(findAvailableReviewMethod(alone, 'somchai'), null)
  t.is(listReviewMethodStatuses(alone).at(-1)?.reason.key, 'reviewWay.closed.tooEarly')
  t.is(findAvailableReviewMethod({...alone, today: '2027-01-13'}, 'somchai'), 'second-look')
})

test('when a peer reviewer is appointed, the peer reviews and a sole auditor may not self-check', (t) => {
  const peered = asked({auditors: [somchai], peers: [{accountId: 'peer'}]})
  t.deepEqual(openWays(peered), ['peer'])
  t.is(findAvailableReviewMethod(peered, 'peer'), 'peer')
  t.is(findAvailableReviewMethod(peered, 'somchai'), null)
})

test('appointing a working paper’s own preparer as peer reviewer does not turn their self-check into a peer review', (t) => {
  t.is(
    findAvailableReviewMethod(asked({auditors: [somchai], peers: [{accountId: 'somchai'}]}), 'somchai'),
    'second-look',
  )
})

test('before the preparer signs a working paper, every review method is unavailable with the reason "not prepared"', (t) => {
  const ways = listReviewMethodStatuses(asked({preparedOn: null}))
  t.true(ways.every(({open, reason}) => !open && reason.key === 'reviewWay.closed.notPrepared'))
})

test('with any mix of auditors and peers, a working paper has an eligible reviewer after the waiting period, and a review by its preparer is always labelled a self-check', async (t) => {
  const ids = ['a', 'b', 'c', 'd']
  const some = fc.subarray(ids)
  await fc.assert(
    fc.property(fc.subarray(ids, {minLength: 1}), some, some, fc.nat(10), (auditors, preparers, peers, days) => {
      const of = asked({
        auditors: auditors.map((accountId) => ({accountId, officialId: null})),
        preparerIds: preparers,
        peers: peers.map((accountId) => ({accountId})),
        preparedOn: '2027-01-01',
        today: `2027-01-${String(1 + days).padStart(2, '0')}`,
      })
      const found = ids.map((id) => ({id, way: findAvailableReviewMethod(of, id)})).filter(({way}) => way !== null)
      for (const {id, way} of found) if (way !== 'second-look') t.false(preparers.includes(id))
      if (days >= 3) t.true(found.length > 0)
    }),
  )
})
