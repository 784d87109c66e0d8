// Loads rounds with their letters, findings and replies. No function here checks a permission.

import {cached, type Reader, readInBatches, rowById} from '#core'
import {orNotFound, pluckIds, readJson} from '#lib'
import {addDays, type Day} from '#thai'
import {agenciesById} from '../../agencies.ts'
import {loadAgencyNamesAsOf} from '../../agency.store.ts'
import {followMergers} from '../../fieldwork/report/agency-letter.ts'
import {isClosedWithOutstandingDebt} from '../finding/balance.ts'
import {sumTortPaymentsSql} from '../finding/finding.store.ts'
import {followUpNotWithdrawnCondition, omitWithdrawnFollowUpSteps} from '../finding/follow-up/follow-up.store.ts'
import {isFindingInFollowUp, openFindingStates} from '../finding/follow-up/follow-up.ts'
import {listSignedPeriodReports} from '../finding/follow-up-report/follow-up-report.store.ts'
import {loadReceiptsByFinding} from '../finding/receipt/receipt.store.ts'
import type {FindingTable, FollowUpKind} from '../finding/tables.ts'
import {deriveReply, needsFollowUpOn} from './reply-status.ts'
import {findPrintedReplyTable, type ReplyTable} from './reply-table.store.ts'
import {type FollowUpLetterTable, type FollowUpRoundTable, findEndingReport} from './round.ts'

/** The follow-up steps by which an agency reports on a finding. */
const agencyReportKinds: readonly FollowUpKind[] = ['progress', 'done-confirmed', 'letter-received']

const selectFindings = (db: Reader) =>
  db
    .selectFrom('finding')
    .leftJoin('engagement', 'engagement.id', 'finding.engagementId')
    .selectAll('finding')
    .select(['engagement.title as engagementTitle', 'engagement.reportDecidedOn'])
    .select(sumTortPaymentsSql('9999-12-31').as('recovered'))

type FindingRow = FindingTable & {engagementTitle: string | null; reportDecidedOn: Day | null; recovered: number | null}

/** Adds to each finding its receipts, the dates of its agency's reports, and the agency that now answers for it. */
async function withAnswers(db: Reader, rows: readonly FindingRow[]) {
  const ids = pluckIds(rows)
  const steps = await readInBatches(ids, (some) =>
    db
      .selectFrom('followUp')
      .select(['findingId', 'kind', 'onDay'])
      .where('findingId', 'in', some)
      .where(followUpNotWithdrawnCondition)
      .orderBy('id'),
  )
  const responses = await readInBatches(ids, (some) =>
    db.selectFrom('findingResponse').select(['findingId', 'confirmedOn']).where('findingId', 'in', some),
  )
  const stepsByFinding = Map.groupBy(steps, ({findingId}) => findingId)
  const responsesByFinding = Map.groupBy(responses, ({findingId}) => findingId)
  const receipts = await loadReceiptsByFinding(db, ids)
  const addressees = new Map<string, string>()
  for (const id of new Set(rows.map(({agencyId}) => agencyId))) addressees.set(id, await followMergers(db, id))
  return rows.map((row) => ({
    ...row,
    addresseeId: addressees.get(row.agencyId) ?? row.agencyId,
    receipts: receipts.get(row.id) ?? [],
    reportedOn: [
      ...omitWithdrawnFollowUpSteps(stepsByFinding.get(row.id) ?? []).flatMap(({kind, onDay}) =>
        agencyReportKinds.includes(kind) ? onDay : [],
      ),
      ...(responsesByFinding.get(row.id) ?? []).flatMap(({confirmedOn}) => confirmedOn ?? []),
    ],
  }))
}

export type RoundFinding = Awaited<ReturnType<typeof withAnswers>>[number]

/** Lists a unit's findings that are open, or closed with money outstanding, oldest first. */
export async function listOpenOrOwingFindings(db: Reader, unitId: string): Promise<RoundFinding[]> {
  const rows = await selectFindings(db)
    .where('finding.unitId', '=', unitId)
    .where('finding.state', 'in', [...openFindingStates, 'closed'])
    .where((where) => where('finding.state', '<>', 'closed').or('finding.toReturn', '>', 0))
    .orderBy('finding.issuedOn')
    .orderBy('finding.engagementId')
    .orderBy('finding.number')
    .orderBy('finding.id')
    .execute()
  return withAnswers(
    db,
    rows.filter((row) => isFindingInFollowUp(row) || isClosedWithOutstandingDebt(row)),
  )
}

/** Lists the findings that a round asks about. An audit's findings join once the governor has decided on its report. */
export const listFindingsToFollowUp = async (db: Reader, unitId: string, today: Day) =>
  (await listOpenOrOwingFindings(db, unitId)).filter(
    (row) => (row.engagementId === null || row.reportDecidedOn !== null) && needsFollowUpOn(row, today),
  )

export const readLetterFindingIds = ({findingIds}: FollowUpLetterTable): string[] =>
  findingIds ? readJson(findingIds) : []

/** A finding that was destroyed is missing. */
async function loadFindingsById(db: Reader, ids: readonly string[]) {
  const rows = await readInBatches(new Set(ids), (some) => selectFindings(db).where('finding.id', 'in', some))
  return new Map((await withAnswers(db, rows)).map((row) => [row.id, row]))
}

const selectLetters = (db: Reader) => db.selectFrom('followUpLetter').selectAll().orderBy('id')

export const listRoundLetters = (db: Reader, roundId: string) =>
  selectLetters(db).where('roundId', '=', roundId).execute()

/** Finds the date on which a later round asked about a letter's findings again. That ends the wait for its reply. */
function findNextRequest(
  later: readonly FollowUpLetterTable[],
  letter: FollowUpLetterTable,
  day: Day,
): Day | undefined {
  const ids = readLetterFindingIds(letter)
  return later
    .filter((each) => readLetterFindingIds(each).some((id) => ids.includes(id)))
    .flatMap(({sentOn}) => (sentOn && (letter.sentOn ?? day) < sentOn && sentOn <= day ? sentOn : []))
    .sort()[0]
}

/** A letter with its findings, its addressee's name, and the due date that it states. */
export type RoundLetter = FollowUpLetterTable & {
  dueOn: Day
  agencyName: string
  findings: RoundFinding[]
  /** Set if an unsent letter has nothing left to ask, but may already have been signed with this table. */
  printedTable: ReplyTable | undefined
}

/**
 * Loads a round's letters, and one row for each agency with its first letter, its reminders and its reply as of `day`.
 * An unsent letter follows the current findings, and is left out if the round has ended, or if it has none and was
 * neither printed for signing nor recorded before.
 */
export async function loadRoundProgress(db: Reader, round: FollowUpRoundTable, day: Day) {
  const stored = await listRoundLetters(db, round.id)
  const reports = await listSignedPeriodReports(db, round.unitId)
  const endedBy = findEndingReport(round, stored, reports) ?? null
  const agencies = await agenciesById(db)
  const sentFindings = await loadFindingsById(db, stored.flatMap(readLetterFindingIds))
  const needsDrafts = !endedBy && stored.some(({sentOn, remindsId}) => !sentOn && !remindsId)
  const current = needsDrafts ? await listFindingsToFollowUp(db, round.unitId, day) : []
  // After a merger two letters can have one addressee. A finding is then asked about only once.
  const listedFindingIds = new Set(sentFindings.keys())

  async function complete(row: FollowUpLetterTable, pickUnsent: (agencyId: string) => RoundFinding[]) {
    const agencyId = row.sentOn ? row.agencyId : await followMergers(db, row.agencyId)
    const own = row.sentOn
      ? readLetterFindingIds(row).flatMap((id) => sentFindings.get(id) ?? [])
      : pickUnsent(agencyId)
    const printedTable = row.sentOn || endedBy || own.length > 0 ? undefined : await findPrintedReplyTable(db, row.id)
    const findings = printedTable ? [...(await loadFindingsById(db, printedTable.findingIds)).values()] : own
    const agencyName = agencies.get(agencyId)?.name ?? ''
    const letter: RoundLetter = {...row, agencyId, agencyName, dueOn: row.dueOn ?? round.dueOn, findings, printedTable}
    return row.sentOn || (!endedBy && findings.length > 0) ? [letter] : []
  }

  const laterLetters = await selectLetters(db).where('roundId', '>', round.id).where('remindsId', 'is', null).execute()
  const rows = []
  for (const row of stored.filter(({remindsId}) => remindsId === null)) {
    const [first] = await complete(row, (id) =>
      current.filter((it) => it.addresseeId === id && !listedFindingIds.has(it.id)),
    )
    if (!first) continue
    for (const {id} of first.findings) listedFindingIds.add(id)
    const addresseeId = await followMergers(db, first.agencyId)
    // A correction may have moved a finding to another agency since the letter was sent.
    const own = first.findings.filter((finding) => finding.addresseeId === addresseeId)
    const askedAgainOn = findNextRequest(laterLetters, first, day)
    const reply = first.sentOn ? deriveReply(own, first.sentOn, askedAgainOn ? addDays(askedAgainOn, -1) : day) : null
    const awaited = (!askedAgainOn && reply?.awaited) || []
    const reminders: RoundLetter[] = []
    for (const each of stored.filter(({remindsId}) => remindsId === first.id))
      reminders.push(...(await complete(each, () => awaited)))
    const sentReminders = reminders.filter(({sentOn}) => sentOn && sentOn <= day)
    const {dueOn} = sentReminders.at(-1) ?? first
    rows.push({first, reminders, sentReminders, reply, awaited, dueOn, isOverdue: awaited.length > 0 && dueOn < day})
  }
  const letters = rows.flatMap(({first, reminders}) => [first, ...reminders])
  return {...round, rows, letters, unsent: letters.filter(({sentOn}) => !sentOn), reports, endedBy}
}

export type RoundProgress = Awaited<ReturnType<typeof loadRoundProgress>>
export type RoundRow = RoundProgress['rows'][number]

/** Lists the rounds of all units with their stored letters, newest first. */
export const listFollowUpRounds = cached(async (db: Reader) => {
  const rounds = await db.selectFrom('followUpRound').selectAll().orderBy('id', 'desc').execute()
  const lettersByRound = Map.groupBy(await selectLetters(db).execute(), ({roundId}) => roundId)
  const reports = new Map<string, Awaited<ReturnType<typeof listSignedPeriodReports>>>()
  for (const id of new Set(rounds.map(({unitId}) => unitId))) reports.set(id, await listSignedPeriodReports(db, id))
  return rounds.map((round) => {
    const letters = lettersByRound.get(round.id) ?? []
    const endedOn = findEndingReport(round, letters, reports.get(round.unitId) ?? [])?.closingOn ?? null
    return {...round, letters, endedOn, hasEnded: endedOn !== null}
  })
})

export const listOpenFollowUpRounds = cached(async (db: Reader, today: Day) => {
  const open = (await listFollowUpRounds(db)).filter(({hasEnded}) => !hasEnded)
  return Array.fromAsync(open, (round) => loadRoundProgress(db, round, today))
})

/** Loads a letter with its round and its agency's row. Returns undefined for an unsent letter that is left out. */
export async function findRoundLetter(db: Reader, id: string, today: Day) {
  const stored = await rowById(db, 'followUpLetter', id)
  if (!stored) return undefined
  const round = await loadRoundProgress(db, orNotFound(await rowById(db, 'followUpRound', stored.roundId)), today)
  const letter = round.letters.find((each) => each.id === id)
  const row = round.rows.find(({first}) => first.id === (stored.remindsId ?? id))
  return letter && row && {round, row, letter}
}

/**
 * Lists the rows of a unit's rounds that were under way in a period, with the replies and the agencies' names as of
 * the period's end.
 */
export async function listRoundRowsOfPeriod(db: Reader, unitId: string, from: Day, to: Day): Promise<RoundRow[]> {
  const isSent = ({sentOn}: FollowUpLetterTable) => sentOn !== null && sentOn <= to
  const rounds = (await listFollowUpRounds(db)).filter(
    (it) => it.unitId === unitId && it.letters.some(isSent) && (it.endedOn ?? to) >= from,
  )
  const loaded = await Array.fromAsync(rounds.toReversed(), (round) => loadRoundProgress(db, round, to))
  const sent = loaded.flatMap(({rows}) => rows.filter(({first}) => isSent(first)))
  const names = await loadAgencyNamesAsOf(
    db,
    sent.map(({first}) => first.agencyId),
    to,
  )
  return sent.map((row) => ({...row, first: {...row.first, agencyName: names.get(row.first.agencyId) ?? ''}}))
}
