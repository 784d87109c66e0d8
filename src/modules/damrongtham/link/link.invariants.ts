import {type DatedStep, defineInvariant, listStepsOutOfOrder, type Violation} from '#core'
import type {Problem} from '#lib'
import type {Day} from '#thai'
import {matterSubject} from '../matter/matter.ts'
import {loadActiveReferralsByMatter, loadReferralsWithEntries, mattersOfChangedReferrals} from './link.store.ts'
import {isSameRecipient, referralSubject} from './link.ts'
import type {ReferralEntryTable, ReferralTable} from './tables.ts'

type Entry = Pick<ReferralEntryTable, 'id' | 'kind' | 'onDay' | 'dueOn'>

/** `entries` are ordered newest first. */
type ReferralDates = {sentOn: Day | null; entries: readonly Entry[]}

/** The entries that presuppose that the agency has the letter. The agency may read them all. */
const exchangeKinds: Entry['kind'][] = ['progress', 'answer', 'not-ours', 'accepted', 'more', 'ended']
const kindsAfterSending: Entry['kind'][] = ['receipt', 'reminder', 'reminded', ...exchangeKinds]

const toStep = ({id, kind, onDay}: Entry): DatedStep => ({
  id,
  day: onDay,
  label: `link.kind.${kind}`,
  fields: ['onDay'],
})

/** Lists the entries, among those entered before it, whose dates an entry cannot precede. */
function listPrerequisites({kind}: Entry, earlier: readonly Entry[]): Entry[] {
  const receipt = exchangeKinds.includes(kind) && earlier.find((each) => each.kind === 'receipt')
  const isReview = kind === 'accepted' || kind === 'more'
  const answer = isReview && earlier.find((each) => each.kind === 'answer' || each.kind === 'not-ours')
  return [receipt || [], answer || []].flat()
}

/** A letter is sent, received, answered and reviewed in this order. */
export const referralDateOrder = defineInvariant({
  name: 'damrongtham.link',
  record: referralSubject,
  table: 'link',
  correctedBy: 'edit',
  load: loadReferralsWithEntries,
  check({sentOn, entries}: ReferralDates) {
    const sending = {day: sentOn, label: 'link.field.sentOn', fields: ['doneOn', 'signedOn']}
    return entries.flatMap((entry, at): Violation[] => {
      const {id, kind, onDay, dueOn} = entry
      if (!kindsAfterSending.includes(kind)) return []
      const before = [sending, ...listPrerequisites(entry, entries.slice(at + 1)).map(toStep)]
      const isDueTooEarly = kind === 'more' && dueOn !== null && dueOn <= onDay
      return [
        ...before.flatMap((step) => listStepsOutOfOrder(step, toStep(entry))),
        ...(isDueTooEarly ? [{field: 'dueOn', key: id, message: {key: 'link.problem.passed'}}] : []),
      ]
    })
  },
})

/** Lists the errors that a new or corrected entry would cause. */
export function listReferralEntryDateProblems(today: Day, stored: ReferralDates, entry: Entry): Problem[] {
  const at = stored.entries.findIndex(({id}) => id === entry.id)
  const entries = at < 0 ? [entry, ...stored.entries] : stored.entries.with(at, entry)
  return referralDateOrder.listProblems(today, {...stored, entries}, stored)
}

type Recipient = Pick<ReferralTable, 'agencyId' | 'agencyName'>

/** A matter has at most one active referral to each recipient. */
export const oneReferralPerRecipient = defineInvariant({
  name: 'damrongtham.recipients',
  record: matterSubject,
  table: 'matter',
  correctedBy: 'edit',
  touchedBy: mattersOfChangedReferrals,
  load: loadActiveReferralsByMatter,
  check: ({referrals}: {referrals: readonly Recipient[]}) =>
    referrals
      .filter((link, at) => referrals.slice(0, at).some((other) => isSameRecipient(other, link)))
      .map(({agencyId, agencyName}) => ({
        field: agencyId === null ? 'outside' : 'agencyId',
        key: agencyId ?? agencyName,
        message: {key: 'link.problem.twice'},
        isDuplicate: true,
      })),
})
