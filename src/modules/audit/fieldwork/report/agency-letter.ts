// Each agency gets its own letters, with only its own findings and orders. The letters of the first audited agency are
// archived under the engagement's ID, and those of a further audited agency under the ID of its row. Any other letter is
// archived under the ID of its first finding or, without a finding, of its first order.

import type {Reader} from '#core'
import {pluckIds} from '#lib'
import {findSuccessorUnit} from '#modules/personnel'
import {
  listDocumentEditions,
  loadDocumentEdition,
  loadLastEditionModel,
  parseArchivedDocumentViewModel,
} from '#services/documents'
import type {Day} from '#thai'
import {withQuery} from '#web'
import {agenciesById} from '../../agencies.ts'
import {type FindingRow, listAllEngagementFindings} from '../../follow-up/finding/finding.store.ts'
import {listAuditedAgencies, listEngagementAgencies} from '../agency/engagement-agency.store.ts'
import {type EngagementAgency, isAuditRound} from '../agency/engagement-agency.ts'
import {type EngagementRow, engagementById} from '../engagement/engagement.store.ts'
import {formatNoticeReference} from '../engagement/notice.page.ts'
import type {DistributionTable} from '../engagement/tables.ts'
import {buildControlGapLetterSection} from '../matrix/matrix.paper.ts'
import {loadEngagementMatrix} from '../matrix/matrix.store.ts'
import {distributionPath} from './distribution.ts'
import {
  findLetterEngagementId,
  listDistributions,
  listEngagementReports,
  listReportOrders,
  type ReportOrderRow,
} from './report.store.ts'
import {engagementReportPath, isReportDecided} from './report.ts'

export type AgencyLetter = {
  id: string
  engagement: EngagementRow
  /** The agency to whose head the letter is addressed. */
  agencyId: string
  agencyName: string
  /** The letter's agency, if it is audited and does not only receive findings or orders. */
  audited: EngagementAgency | undefined
  /** The letter's findings, including those that were withdrawn after being issued. */
  findings: FindingRow[]
  /** The entry of the distribution list that gives the letter its number and date, once it has been sent. */
  entry: DistributionTable | undefined
}

export const isFirstAgencyLetter = ({id, engagement}: Pick<AgencyLetter, 'id' | 'engagement'>) => id === engagement.id

/** Returns the due date that a further draft letter states. */
export const findStatedResponseDueDate = ({findings: rows}: AgencyLetter): Day | null => rows[0]?.letterDueOn ?? null

type LetterAddress = Pick<AgencyLetter, 'id' | 'engagement'>
const letterPath =
  (end: string, edition: number | null = null) =>
  (letter: LetterAddress) =>
    withQuery(`${engagementReportPath(letter.engagement.id)}/${end}`, {
      about: isFirstAgencyLetter(letter) ? null : letter.id,
      edition,
    })
export const draftLetterPrintPath = letterPath('draft-letter')
export const draftLetterSendingPath = letterPath('draft-letter/sending')
export const draftLetterCorrectionPath = letterPath('draft-letter/correction')
export const resultLetterPrintPath = letterPath('letter')
export const resultLetterEditionPath = (letter: LetterAddress, edition: number) => letterPath('letter', edition)(letter)
export const resultLetterSendingPath = letterPath('letter/sending')

/** The form that records a signed result letter. The audited agency's letter is recorded with the report's distribution. */
export const resultLetterFormPath = (letter: LetterAddress): string =>
  isFirstAgencyLetter(letter) ? `${distributionPath(letter.engagement.id)}/report/new` : resultLetterSendingPath(letter)

/** Formats a letter's reference to its agency's audit notice, if there is one. */
export const formatLetterReference = ({audited}: AgencyLetter, office: string): string | null =>
  audited ? formatNoticeReference(audited, office) : null

/** Loads the engagement to which a letter belongs. */
export const findLetterEngagement = async (db: Reader, id: string) =>
  (await engagementById(db, id)) ?? engagementById(db, (await findLetterEngagementId(db, id)) ?? '')

export async function followMergers(db: Reader, agencyId: string, seen: string[] = []): Promise<string> {
  const isClosed = (await agenciesById(db)).get(agencyId)?.closedOn && !seen.includes(agencyId)
  const successor = isClosed ? await findSuccessorUnit(db, agencyId) : null
  return successor ? followMergers(db, successor.id, [...seen, agencyId]) : agencyId
}

/**
 * Adds to each row the agency that receives it. A merged agency's rows go to its successor, and the rows of an audited
 * agency's work groups go to that agency.
 */
export async function withAddressees<Row extends {agencyId: string}>(
  db: Reader,
  engagement: Pick<EngagementRow, 'id'>,
  rows: readonly Row[],
) {
  const agencies = await agenciesById(db)
  const auditedIds = (await listAuditedAgencies(db, engagement.id)).map(({agencyId}) => agencyId)
  return Array.fromAsync(rows, async (row) => {
    if (auditedIds.includes(row.agencyId)) return {...row, addresseeId: row.agencyId}
    const successors = await Array.fromAsync(auditedIds, (id) => followMergers(db, id))
    const id = await followMergers(db, row.agencyId)
    const addresseeId =
      auditedIds[successors.indexOf(id)] ?? auditedIds[successors.indexOf(agencies.get(id)?.officeId ?? id)]
    return {...row, addresseeId: addresseeId ?? id}
  })
}

/** Selects the findings, orders, requests or letters that go to the same addressee as those of one agency. */
export async function selectAgencyRows<Row extends {agencyId: string}>(
  db: Reader,
  agency: {engagementId: string; agencyId: string},
  rows: readonly Row[],
) {
  const engagement = {id: agency.engagementId}
  const [own] = await withAddressees(db, engagement, [agency])
  return (await withAddressees(db, engagement, rows)).filter(({addresseeId}) => addresseeId === own?.addresseeId)
}

const firstId = (rows: readonly {id: string}[]) => rows.map(({id}) => id).sort()[0] ?? ''
const wasNeverIssued = ({state, issuedOn}: FindingRow) => state === 'withdrawn' && issuedOn === null

/**
 * Lists the letters that send draft findings: the first letter, which goes to the first audited agency, the further
 * letters that have been sent, and one unsent letter for each agency with draft findings. Until the report is submitted,
 * an audited agency without findings has a letter too, which says so.
 */
export async function listDraftLetters(db: Reader, engagement: EngagementRow): Promise<AgencyLetter[]> {
  const all = (await listAllEngagementFindings(db, engagement.id)).filter((row) => !wasNeverIssued(row))
  const rows = await withAddressees(db, engagement, all)
  const agencies = await agenciesById(db)
  const entries = (await listDistributions(db, engagement.id)).filter(({paper}) => paper === 'draft-report')
  const audited = await listAuditedAgencies(db, engagement.id)
  const toLetter = (id: string, agencyId: string, findings: FindingRow[]): AgencyLetter => ({
    id,
    engagement,
    agencyId,
    agencyName: agencies.get(agencyId)?.name ?? '',
    audited: audited.find((each) => each.agencyId === agencyId),
    findings,
    entry: entries.find(({letterId}) => (letterId ?? engagement.id) === id),
  })
  const first = rows.filter(
    ({addresseeId, letterId, issuedOn}) =>
      addresseeId === engagement.agencyId && letterId === null && (issuedOn !== null || !engagement.draftIssuedOn),
  )
  const sent = Map.groupBy(
    rows.filter(({letterId}) => letterId !== null && entries.some((entry) => entry.letterId === letterId)),
    ({letterId}) => letterId ?? '',
  )
  const unsent = Map.groupBy(
    rows.filter((row) => row.state === 'draft' && !first.includes(row)),
    ({addresseeId}) => addresseeId,
  )
  const ofAudited = audited.slice(1).flatMap(({id, agencyId}) => {
    if (entries.some(({letterId}) => letterId === id)) {
      const own = sent.get(id) ?? []
      sent.delete(id)
      return toLetter(id, agencyId, own)
    }
    const own = unsent.get(agencyId) ?? []
    unsent.delete(agencyId)
    return own.length > 0 || !engagement.reportSubmittedOn ? toLetter(id, agencyId, own) : []
  })
  return [
    toLetter(engagement.id, engagement.agencyId, first),
    ...ofAudited,
    ...[...sent].map(([id, own]) => toLetter(id, own[0]?.addresseeId ?? '', own)),
    ...[...unsent].map(([agencyId, own]) => toLetter(firstId(own), agencyId, own)),
  ]
}

export const listUnsentDraftLetters = async (db: Reader, engagement: EngagementRow) =>
  (await listDraftLetters(db, engagement)).filter((letter) => !isFirstAgencyLetter(letter) && !letter.entry)

export type ResultLetter = AgencyLetter & {
  orders: ReportOrderRow[]
  /** Whether the report also concerns other agencies, including any that were taken out of a round. */
  isShared: boolean
  /** The entries of the agency's letters on earlier editions of the report, oldest first. */
  earlierEntries: DistributionTable[]
}

/**
 * Lists the letters that send the decided report's results, one for each agency that was audited or has findings
 * or orders. The first audited agency's letter comes first. If there are others, the report itself goes to no agency.
 */
export async function listResultLetters(db: Reader, engagement: EngagementRow): Promise<ResultLetter[]> {
  const report = (await listEngagementReports(db, engagement.id)).find(isReportDecided)
  if (!report?.decisionId) return []
  const {decisionId} = report
  const all = (await listAllEngagementFindings(db, engagement.id)).filter((row) => !wasNeverIssued(row))
  const findings = await withAddressees(db, engagement, all)
  const orders = await withAddressees(db, engagement, await listReportOrders(db, report.id))
  const agencies = await agenciesById(db)
  // IDs increase over time, so entries older than the decision are for an earlier version of the report. An email
  // without a letter number is stored with '-'.
  const sent = (await listDistributions(db, engagement.id)).filter(
    ({paper, letter}) => paper === 'report' && letter !== '-',
  )
  const entries = sent.filter(({id}) => id > decisionId)
  const listEarlier = (letterId: string, name: string) =>
    sent.filter((it) => it.id < decisionId && (it.letterId ? it.letterId === letterId : it.recipient === name))
  // The audited agency is found by its name, which may have changed since the letter was archived.
  const archived = await loadLastEditionModel<{sentTo: string}>(db, 'report-letter', engagement.id)
  const firstEntry = entries.find(
    ({letterId, recipient}) =>
      !letterId && (recipient === archived?.sentTo || recipient.includes(engagement.agencyName)),
  )
  const allAudited = await listAuditedAgencies(db, engagement.id)
  const agencyIds = new Set([
    engagement.agencyId,
    ...allAudited.map(({agencyId}) => agencyId),
    ...[...findings, ...orders].map(({addresseeId}) => addresseeId),
  ])
  const isShared = agencyIds.size > 1 || isAuditRound(await listEngagementAgencies(db, engagement.id))
  return [...agencyIds].map((agencyId) => {
    const isOwn = ({addresseeId}: {addresseeId: string}) => addresseeId === agencyId
    const audited = allAudited.find((each) => each.agencyId === agencyId)
    const own = {
      engagement,
      agencyId,
      audited,
      isShared,
      findings: findings.filter(isOwn),
      orders: orders.filter(isOwn),
    }
    const isFirst = agencyId === engagement.agencyId
    const id = isFirst ? engagement.id : (audited?.id ?? (firstId(own.findings) || firstId(own.orders)))
    const agencyName = isFirst ? engagement.agencyName : (agencies.get(agencyId)?.name ?? '')
    const entry = isFirst ? firstEntry : entries.find(({letterId}) => letterId === id)
    return {id, agencyName, ...own, entry, earlierEntries: listEarlier(id, agencyName)}
  })
}

/** Lists an agency's letters on earlier editions of the report, each with its archived copy that is only for that agency. */
export async function listEarlierResultLetters(db: Reader, {id, agencyId, earlierEntries}: ResultLetter) {
  if (earlierEntries.length === 0) return []
  const copies = await Array.fromAsync(await listDocumentEditions(db, 'report-letter', id), async ({edition}) => {
    const {model} = await loadDocumentEdition(db, 'report-letter', id, edition)
    return {...(parseArchivedDocumentViewModel(model) as {agencyId?: string; letter?: string}), edition}
  })
  return earlierEntries.flatMap((entry) => {
    const copy = copies.findLast((each) => each.agencyId === agencyId && each.letter === entry.letter)
    return copy ? {entry, edition: copy.edition} : []
  })
}

/**
 * Whether an engagement's decided report concerns several agencies. The governor's comment on such a report may be about
 * any of them, so an agency gets the comment only if an author adds it to the text of that agency's letter.
 */
export async function isReportForSeveralAgencies(db: Reader, engagementId: string): Promise<boolean> {
  const engagement = await engagementById(db, engagementId)
  return engagement !== undefined && (await listResultLetters(db, engagement)).some(({isShared}) => isShared)
}

/**
 * Whether an archived letter is known to hold only its addressee's findings and orders. Such a letter has `agencyId` in
 * its view model. Letters of earlier releases printed those of all agencies.
 */
export const isArchivedForOneAgency = async (db: Reader, kind: string, id: string): Promise<boolean> =>
  Boolean((await loadLastEditionModel<{agencyId?: string}>(db, kind, id))?.agencyId)

/** Whether the archived first draft letter may show findings of other agencies than its addressee. */
export async function mayDraftLetterShowOthers(db: Reader, engagement: Pick<EngagementRow, 'id' | 'agencyId'>) {
  const rows = await withAddressees(db, engagement, await listAllEngagementFindings(db, engagement.id))
  return (
    rows.some(({addresseeId}) => addresseeId !== engagement.agencyId) &&
    !(await isArchivedForOneAgency(db, 'draft-report', engagement.id))
  )
}

/**
 * Lists the result letters that an audit of several agencies must still send. None is due if an earlier release has sent
 * one letter to all of them.
 */
export async function listUnsentResultLetters(db: Reader, engagement: EngagementRow): Promise<ResultLetter[]> {
  const letters = await listResultLetters(db, engagement)
  const isSentToAll = letters[0]?.entry && !(await isArchivedForOneAgency(db, 'report-letter', engagement.id))
  return letters.length < 2 || isSentToAll ? [] : letters.filter(({entry}) => !entry)
}

/** Builds a letter's section on control gaps. In a round, a gap without a finding may concern any agency and is left out. */
export async function loadLetterControlGaps(db: Reader, letter: AgencyLetter) {
  const {id} = letter.engagement
  const all = await withAddressees(db, letter.engagement, await listAllEngagementFindings(db, id))
  // A draft that was withdrawn does not take its matrix row out of its agency's letter.
  const dropped = all.filter((row) => wasNeverIssued(row) && row.addresseeId === letter.agencyId)
  const matrix = await loadEngagementMatrix(db, id)
  return buildControlGapLetterSection(
    {matrix, findings: all},
    pluckIds([...letter.findings, ...dropped]),
    isFirstAgencyLetter(letter) && !isAuditRound(await listEngagementAgencies(db, id)),
  )
}
