import {
  type Ability,
  buildNameLookup,
  canSome,
  entity,
  type Reader,
  type RecordKind,
  readInBatches,
  rowById,
  type TouchedRecords,
  visible,
  withEvents,
} from '#core'
import {readJson} from '#lib'
import {approvalSubmitterPermissions} from '#services/approvals'
import type {Day} from '#thai'
import {openMatterStates} from '../matter/matter.ts'
import {
  isActiveReferral,
  referralDocumentType,
  referralEnclosureSubject,
  referralEntrySubject,
  referralPath,
  referralStatesAwaitingCentre,
  referralSubject,
} from './link.ts'
import type {ReferralTable} from './tables.ts'

declare module '#core' {
  interface Permissions {
    Link: 'read' | 'open' | 'edit' | 'settle' | 'answer' | 'attend'
  }
}

const eventOptions = {subject: referralSubject, event: 'damrongtham.link'} as const
const toBoolean = (is: number) => is === 1

/**
 * The referral (Service Link) entity. Its permissions are:
 * `open`: view the page and the letter.
 * `read`: also view the history and rule results, which the agency may not see.
 * `answer`: act for the agency.
 * `attend`: handle referrals day to day as the agency's contact.
 * `edit`: work on the referral at the centre.
 * `settle`: take the actions reserved for the head of the centre.
 */
export const referralEntity = entity('link', {
  ...eventOptions,
  seenBy: 'open',
  historyReadBy: 'read',
  name: buildNameLookup('link', ({letter, agencyName}) => letter ?? agencyName),
  long: ['title', 'what', 'spot', 'enclosures'],
  unlogged: ['originId', 'year', 'number', 'signatureId'],
  say: {
    exempt: toBoolean,
    asked: toBoolean,
    past: toBoolean,
    hidden: toBoolean,
    enclosedFiles: (json) => Object.keys(readJson<object>(json)).length,
  },
  page: {
    label: 'link.one',
    messages: 'link',
    table: 'link',
    href: referralPath,
    routine: [`${eventOptions.event}.viewed`],
    abilities({allow, forbid, has, units, provinces, mandates}) {
      const centre = provinces('centre-head', 'centre-officer')
      const inPlace = mandates()
        .filter(
          ({mandate}) =>
            mandate.office === 'head-of-office' && (mandate.matters?.includes(referralDocumentType) ?? true),
        )
        .flatMap((each) => each.provinces)
      const above = [...provinces('governor', 'deputy-governor', 'head-of-office'), ...inPlace]
      allow(['open', 'read'], referralSubject, {unitId: {$in: [...centre, ...above]}, hidden: 0})
      allow('edit', referralSubject, {unitId: {$in: centre}, hidden: 0})
      allow('settle', referralSubject, {unitId: {$in: provinces('centre-head')}, hidden: 0})
      const sentTo = (ids: string[]) => ({agencyId: {$in: ids}, sentOn: {$ne: null}, hidden: 0})
      allow(['open', 'answer'], referralSubject, sentTo(units('centre-contact', 'unit-head')))
      allow('attend', referralSubject, sentTo(units('centre-contact')))
      const approvalRequests = {matter: referralDocumentType, unitId: {$in: centre}}
      allow(approvalSubmitterPermissions, 'Decision', approvalRequests)
      allow(['follow', 'record'], 'DecisionStep', approvalRequests)
      // The Chief of the Provincial Office normally signs referral letters. A deputy governor or the governor signs
      // only if the matter concerns the Chief, so the approval steps would give that away. Hide them from everyone who
      // cannot read the matter.
      if (centre.length > 0) return
      if (has('front-office')) forbid(['follow', 'record'], 'DecisionStep', {matter: referralDocumentType})
      if (above.length > 0 || mandates().length === 0) return
      // This applies to requests only. A delegation for referrals still lets its holder sign a letter for the governor.
      const steps = {matter: referralDocumentType, office: {$ne: 'head-of-office'}} as const
      forbid(['read', 'decide'], 'DecisionStep', {...steps, decisionId: {$ne: null}})
      forbid(['read', 'decide'], 'DecisionStep', {...steps, proposedBy: {$ne: null}})
    },
  },
})

export const referralEntries = withEvents('linkEntry', {
  ...eventOptions,
  of: 'linkId',
  own: ['recordedAt', 'recordedByName'],
  long: ['words'],
  unlogged: ['accountId', 'agencyId'],
  as: {agencyName: 'nextAgency', letter: 'reminderNumber'},
  say: {onPaper: toBoolean},
})

const selectVisibleLinks = (db: Reader, ability: Ability) =>
  db.selectFrom('link').where(visible(ability, 'open', referralSubject, 'link'))

export const referralRecordKinds: Record<string, RecordKind> = {
  ...referralEntity.record,
  [referralEnclosureSubject]: {
    label: 'link.field.enclosedFiles',
    // Once a referral has ended, its enclosed files may no longer be opened. The referral may have been ended because
    // it went to the wrong agency.
    readable: (db, ability) =>
      canSome(ability, 'open', referralSubject)
        ? selectVisibleLinks(db, ability).where('state', '<>', 'ended').select('link.id')
        : null,
  },
  [referralEntrySubject]: {
    label: 'link.entryRecord',
    readable: (db, ability) =>
      canSome(ability, 'open', referralSubject)
        ? selectVisibleLinks(db, ability).innerJoin('linkEntry', 'linkEntry.linkId', 'link.id').select('linkEntry.id')
        : null,
  },
}

export const referralById = (db: Reader, id: string) => rowById(db, 'link', id)

export const loadReferralOriginalMatter = (db: Reader, {originId}: Pick<ReferralTable, 'originId'>) =>
  db.selectFrom('matter').selectAll().where('id', '=', originId).executeTakeFirstOrThrow()

export const mattersOfChangedReferrals: TouchedRecords = {
  hears: [referralSubject],
  async ids(db, events) {
    const links = await readInBatches(new Set(events.map(({subjectId}) => subjectId)), (ids) =>
      db.selectFrom('link').select(['matterId', 'originId']).where('id', 'in', ids),
    )
    return links.flatMap(({matterId, originId}) => [matterId, originId])
  },
}

export async function loadReferralsWithEntries(db: Reader, ids: string[]) {
  const links = await db.selectFrom('link').select(['id', 'sentOn']).where('id', 'in', ids).execute()
  const entries = Map.groupBy(await listReferralEntries(db, ids), ({linkId}) => linkId)
  return links.map((link) => ({...link, entries: entries.get(link.id) ?? []}))
}

/** Loads each matter's active referrals, except those that a merger of agencies has moved to their recipient. */
export async function loadActiveReferralsByMatter(db: Reader, matterIds: string[]) {
  const links = await db
    .selectFrom('link')
    .select(['id', 'matterId', 'agencyId', 'agencyName', 'state'])
    .where('matterId', 'in', matterIds)
    .where(({not, exists, selectFrom}) =>
      not(
        exists(
          selectFrom('linkEntry').select('linkEntry.id').whereRef('linkId', '=', 'link.id').where('kind', '=', 'moved'),
        ),
      ),
    )
    .orderBy('id')
    .execute()
  const byMatter = Map.groupBy(links.filter(isActiveReferral), ({matterId}) => matterId)
  return [...byMatter].map(([id, referrals]) => ({id, referrals}))
}

export const listActiveReferralsWrittenFor = async (db: Reader, originIds: Iterable<string>) =>
  (await readInBatches(originIds, (ids) => db.selectFrom('link').selectAll().where('originId', 'in', ids))).filter(
    isActiveReferral,
  )

export const listMatterReferrals = (db: Reader, matterId: string) =>
  db.selectFrom('link').selectAll().where('matterId', '=', matterId).orderBy('id').execute()

/** Lists the referrals originally written for a matter, even if that matter has since been joined to another. */
export const listReferralsByOriginalMatter = (db: Reader, originId: string) =>
  db.selectFrom('link').selectAll().where('originId', '=', originId).orderBy('id').execute()

/**
 * Maps each referral in the state `returned` to the outcome of its last approval request. Drafts that were never
 * submitted also have that state, and are left out.
 */
export async function loadReferralApprovalOutcomes(
  db: Reader,
  rows: readonly Pick<ReferralTable, 'id' | 'state'>[],
): Promise<Map<string, string>> {
  const ids = rows.flatMap(({id, state}) => (state === 'returned' ? id : []))
  if (ids.length === 0) return new Map()
  const requests = await db
    .selectFrom('decision')
    .select(['subjectId', 'state'])
    .where('subject', '=', referralSubject)
    .where('subjectId', 'in', ids)
    .orderBy('id')
    .execute()
  return new Map(requests.map(({subjectId, state}) => [subjectId, state]))
}

export const referralEntryById = (db: Reader, id: string) => rowById(db, 'linkEntry', id)

/** Lists the entries of these referrals, newest first. */
export const listReferralEntries = (db: Reader, linkIds: string[]) =>
  db.selectFrom('linkEntry').selectAll().where('linkId', 'in', linkIds).orderBy('id', 'desc').execute()

/** Returns the year's next referral number. The caller must hold the province lock. */
export async function nextReferralNumber(db: Reader, unitId: string, year: number): Promise<number> {
  const last = await db
    .selectFrom('link')
    .select('number')
    .where('unitId', '=', unitId)
    .where('year', '=', year)
    .orderBy('number', 'desc')
    .limit(1)
    .executeTakeFirst()
  return (last?.number ?? 0) + 1
}

/**
 * Lists the IDs of referrals that need updating because one of these matters was closed, joined, separated or handed
 * over.
 */
export async function listOutOfSyncReferralIds(db: Reader, matterIds: string[]) {
  const joined = db
    .selectFrom('link')
    .innerJoin('matter', 'matter.id', 'link.matterId')
    .innerJoin('matter as origin', 'origin.id', 'link.originId')
    .select('link.id')
    .where('link.hidden', '=', 0)
    .where((where) =>
      where.or([
        where('matter.state', '=', 'handed-over'),
        where('link.past', '=', 0).and('matter.state', 'not in', openMatterStates),
        where('link.matterId', '<>', where.ref('link.originId')).and('origin.state', '<>', 'joined'),
      ]),
    )
  const rows = await joined
    .where((where) => where('link.matterId', 'in', matterIds).or('link.originId', 'in', matterIds))
    .orderBy('link.id')
    .execute()
  return rows.map(({id}) => id)
}

export const listReferralsToDissolvedAgencies = (db: Reader, today: Day) =>
  db
    .selectFrom('link')
    .innerJoin('unit', 'unit.id', 'link.agencyId')
    .select('link.id')
    .where('link.state', 'in', ['sent', 'answered'])
    .where('unit.closedOn', '<=', today)
    .execute()

export const listUnansweredReferrals = (db: Reader) =>
  db.selectFrom('link').select(['id', 'lastNewsOn', 'reminders']).where('state', '=', 'sent').orderBy('id').execute()

export const referralListFilters = ['sent', 'overdue', 'reminded', 'centre', 'proposed', 'all'] as const
export type ReferralListFilter = (typeof referralListFilters)[number]

function applyListFilter(query: ReturnType<typeof selectVisibleLinks>, bucket: ReferralListFilter, today: Day) {
  if (bucket === 'all') return query
  if (bucket === 'centre') return query.where('state', 'in', referralStatesAwaitingCentre)
  if (bucket === 'proposed') return query.where('state', '=', 'proposed')
  const sent = query.where('state', '=', 'sent')
  if (bucket === 'overdue') return sent.where('dueOn', '<', today)
  return bucket === 'reminded' ? sent.where('reminders', '>', 0) : sent
}

export const referralListColumns = [
  'id',
  'title',
  'letter',
  'agencyName',
  'state',
  'sentOn',
  'receivedOn',
  'dueOn',
  'lastNewsOn',
  'reminders',
] as const

type LinkQuery = {
  shelf: ReferralListFilter
  agencyId: string | null
  range: {offset: number; limit: number} | undefined
}

/** Lists referrals, each with the outcome of its last approval request (`ending`) if it is a draft. */
export async function listFilteredReferrals(
  db: Reader,
  ability: Ability,
  {shelf, agencyId, range}: LinkQuery,
  today: Day,
) {
  const all = applyListFilter(selectVisibleLinks(db, ability), shelf, today)
    .select([...referralListColumns, 'agencyId', 'reportedOn'])
    .select(({selectFrom}) =>
      selectFrom('linkEntry')
        .select(({fn}) => fn.min<Day | null>('linkEntry.onDay').as('day'))
        .whereRef('linkEntry.linkId', '=', 'link.id')
        .where('linkEntry.kind', '=', 'answer')
        .as('answeredOn'),
    )
  const query = agencyId === null ? all : all.where('agencyId', '=', agencyId)
  const ordered =
    shelf === 'all' ? query.orderBy('id', 'desc') : query.orderBy('agencyName').orderBy('dueOn').orderBy('id')
  const rows = await (range ? ordered.limit(range.limit).offset(range.offset) : ordered).execute()
  const endings = await loadReferralApprovalOutcomes(db, rows)
  return rows.map((row) => ({...row, ending: endings.get(row.id)}))
}

export type ListedReferral = Awaited<ReturnType<typeof listFilteredReferrals>>[number]
