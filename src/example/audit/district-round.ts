// Seeds last year's audit of five district offices. It runs from May to August, so it is complete on every day of this
// year. One district disputes a part of a finding, and that finding is still open.

import type {Deps, Tx} from '#core'
import {contentFromBytes, orNotFound} from '#lib'
import {listAuditedAgencies} from '#modules/audit/fieldwork/agency/engagement-agency.store.ts'
import {divideVisitDays} from '#modules/audit/fieldwork/agency/engagement-agency.ts'
import {recordAuditNotices} from '#modules/audit/fieldwork/agency/notices.actions.ts'
import {
  changeObjective,
  concludeEngagement,
  openPlannedEngagement,
} from '#modules/audit/fieldwork/engagement/engagement.actions.ts'
import {
  engagementById,
  engagements,
  listEngagementObjectives,
} from '#modules/audit/fieldwork/engagement/engagement.store.ts'
import {readEngagementWithRelatedRecords} from '#modules/audit/fieldwork/engagement/read-engagement.ts'
import {endFieldwork, startFieldwork} from '#modules/audit/fieldwork/engagement/step.actions.ts'
import {recordAuditMeeting} from '#modules/audit/fieldwork/meeting/audit-meeting.actions.ts'
import {reviewWorkingPaper} from '#modules/audit/fieldwork/paper/paper-sign-off.actions.ts'
import {workingPapers} from '#modules/audit/fieldwork/paper/working-paper.store.ts'
import {addProcedure} from '#modules/audit/fieldwork/programme/procedure.actions.ts'
import {reviewProgramme, submitProgramme} from '#modules/audit/fieldwork/programme/programme-review.actions.ts'
import {programmeFingerprint} from '#modules/audit/fieldwork/programme/programme-review.ts'
import {sendFurtherResultLetter} from '#modules/audit/fieldwork/report/agency-letter.actions.ts'
import {recordDistribution} from '#modules/audit/fieldwork/report/distribution.actions.ts'
import {
  proposeEngagementReport,
  saveEngagementReport,
  saveOrderProposedInReport,
} from '#modules/audit/fieldwork/report/report.actions.ts'
import {draftOrderFromFinding} from '#modules/audit/fieldwork/report/report.ts'
import {listResultLetterBatch, recordDraftLetters} from '#modules/audit/fieldwork/report/round-letters.actions.ts'
import {saveGridRow} from '#modules/audit/fieldwork/stage/grid/grid.actions.ts'
import {readTypedRows} from '#modules/audit/fieldwork/stage/grid/grid.fields.ts'
import {loadResultsGrid} from '#modules/audit/fieldwork/stage/grid/grid.ts'
import {prepareEngagement} from '#modules/audit/fieldwork/stage/preparation.actions.ts'
import {recordLetterForFindings} from '#modules/audit/fieldwork/stage/response-letter.ts'
import {recordAgencyReply} from '#modules/audit/follow-up/agency-reply/agency-reply.actions.ts'
import {replyToAgencyResponse} from '#modules/audit/follow-up/finding/answer/answer.actions.ts'
import {findings, listEngagementFindings} from '#modules/audit/follow-up/finding/finding.store.ts'
import {
  closeFinding,
  recordFollowUp,
  verifyFinding,
} from '#modules/audit/follow-up/finding/follow-up/follow-up.actions.ts'
import {listFindingResponses} from '#modules/audit/follow-up/finding/follow-up/follow-up.store.ts'
import {loadSeverityLevels} from '#modules/audit/follow-up/finding/severity.ts'
import {numberLetters} from '#modules/audit/letter-batch.ts'
import {recordActualDays} from '#modules/audit/planning/schedule/actual-days.actions.ts'
import {listSpanWorkingDays} from '#modules/audit/planning/schedule/working-time.ts'
import {signApprovalRequest} from '#services/approvals'
import {holidayCalendar} from '#services/settings'
import {addDays, type Day, fiscalYearEnd, fiscalYearStart} from '#thai'
import {createBackdatedRunner} from '../acting.ts'
import {type RoundDistrict, type RoundTest, roundDistricts, roundFindings} from './district-round-story.ts'
import {findApprovedItemId} from './engagement-planning.ts'
import type {DatedStep, EngagementScenario} from './engagement-scenario.ts'
import {signedApprovalSlipPdf} from './planning.ts'
import {buildTextFileUpload} from './text-file.ts'
import {storiesText, workText} from './texts/engagements.ts'
import {districtRoundText as text} from './texts/index.ts'

type Round = {
  id: string
  officials: EngagementScenario['officials']
  /** Returns the date of a working day, counted from the day on which the engagement is opened. */
  day: (count: number) => Day
  put: (count: number, account: string, act: (tx: Tx, deps: Deps) => Promise<unknown>) => void
}

/** Working days of the round. Each district is visited on three of them. */
const firstVisit = 12
const lastVisit = firstVisit + 3 * roundDistricts.length - 1
const remedyDue = lastVisit + 50

const toSatang = (baht: number | undefined) => (baht === undefined ? null : baht * 100)

export async function listDistrictRoundSteps(
  deps: Deps,
  year: number,
  officials: Round['officials'],
): Promise<DatedStep[]> {
  const span = {fromDay: addDays(fiscalYearStart(year), 208), toDay: fiscalYearEnd(year)}
  const days = listSpanWorkingDays(span, await holidayCalendar(deps.db))
  const steps: DatedStep[] = []
  const day = (count: number) => orNotFound(days[count])
  const put: Round['put'] = (count, account, act) =>
    steps.push({on: day(count), does: () => createBackdatedRunner(deps, day(count))(account, act)})
  const round = {id: '', officials, day, put}
  put(0, 'chief-auditor', async (tx) => {
    round.id = await openPlannedEngagement(tx, await findApprovedItemId(tx, year, text.area.name))
  })
  addPreparationSteps(round, days.slice(firstVisit, lastVisit + 1))
  addFieldworkSteps(round)
  addReportSteps(round)
  for (const [at, district] of roundDistricts.entries())
    if (Object.keys(district.findings).length > 0) addDistrictSteps(round, district, at)
  return steps
}

const lockRound = (tx: Tx, {id}: Round) => engagements.locked(tx, id, null)

const readFile = async (tx: Tx, round: Round) =>
  readEngagementWithRelatedRecords(tx.db, await lockRound(tx, round), tx.today)

function addPreparationSteps(round: Round, visitDays: Day[]): void {
  const {officials, day, put} = round
  put(0, 'chief-auditor', async (tx, deps) => {
    const agencies = await listAuditedAgencies(tx.db, round.id)
    const visits = divideVisitDays(visitDays, agencies.length).map(({fromDay, toDay}, at) => ({
      key: agencies[at]?.agencyId ?? '',
      visitFrom: fromDay,
      visitTo: toDay,
    }))
    await prepareEngagement(tx, deps, await readFile(tx, round), {
      ...text.plan,
      ...{team: [officials.auditor, officials.chief], leadId: officials.auditor},
      ...{fromDay: day(firstVisit), toDay: day(lastVisit), visits, accept: [], reason: null},
    })
  })
  put(1, 'auditor', async (tx) => {
    for (const {subject, purpose, what, sample} of Object.values(text.procedures))
      await addProcedure(tx, round.id, {
        ...{subject, purpose, what, sample, population: null},
        ...{officialId: officials.auditor, dueOn: day(lastVisit), version: 0},
      })
    await submitProgramme(tx, round.id)
  })
  put(2, 'chief-auditor', async (tx, deps) => {
    const {version} = await lockRound(tx, round)
    await recordAuditNotices(tx, deps, round.id, {letter: 'มห 0017.6/301', onDay: tx.today, version})
    const content = programmeFingerprint(await readFile(tx, round))
    await reviewProgramme(tx, round.id, {note: workText.planning.programmeApproval, checks: [], content})
  })
}

function recordMeeting(tx: Tx, {id}: Round, kind: 'opening' | 'closing', minutes: string) {
  const {place, attendees} = text.meetings
  return recordAuditMeeting(tx, id, {kind, heldOn: tx.today, place, attendees, minutes, version: 0})
}

function addFieldworkSteps(round: Round): void {
  const {officials, put} = round
  put(firstVisit, 'chief-auditor', async (tx) => {
    await startFieldwork(tx, round.id, {onDay: tx.today, version: (await lockRound(tx, round)).version})
    await recordMeeting(tx, round, 'opening', workText.meetings.openingMinutes)
  })
  put(lastVisit, 'auditor', (tx) => fillGrid(tx, round))
  put(lastVisit + 1, 'chief-auditor', async (tx) => {
    for (const {id} of (await readFile(tx, round)).papers) {
      const {version} = await workingPapers.locked(tx, id, null)
      await reviewWorkingPaper(tx, round.id, id, {version, note: null, checklist: []})
    }
    await recordMeeting(tx, round, 'closing', text.meetings.closingMinutes)
    await endFieldwork(tx, round.id, {onDay: tx.today, version: (await lockRound(tx, round)).version})
    await recordActualDays(tx, round.id, [
      {key: officials.auditor, days: 16},
      {key: officials.chief, days: 12},
    ])
  })
  put(lastVisit + 3, 'chief-auditor', async (tx, deps) => {
    const {version} = await lockRound(tx, round)
    const letters = {letter: 'มห 0017.6/331', onDay: tx.today, responseDueOn: round.day(lastVisit + 18)}
    await recordDraftLetters(tx, deps, round.id, {...letters, version})
  })
}

const isRoundTest = (test: string): test is RoundTest => test in roundFindings

/** Enters every test's results at all districts, with the findings of the failed cells, and signs the working papers. */
async function fillGrid(tx: Tx, round: Round): Promise<void> {
  const engagement = orNotFound(await engagementById(tx.db, round.id))
  const grid = await loadResultsGrid(tx.db, {engagement, file: await readFile(tx, round)})
  const severities = await loadSeverityLevels(tx.db, tx.today)
  const noFinding = {
    ...{title: null, severity: null, seriousNotedOn: null, category: null, criteria: null, conditionFound: null},
    ...{cause: null, effect: null, recommendation: null, owner: null, dueOn: null},
  }
  for (const [at, [test, {subject, purpose, what, source, conclusion}]] of Object.entries(text.procedures).entries()) {
    const row = orNotFound(grid.rows[at])
    const files = [buildTextFileUpload(workText.papers.summaryFileName(subject), `${subject}\n${what}\n${conclusion}`)]
    const finding = isRoundTest(test) && {
      ...text.findings[test],
      category: roundFindings[test].category,
      severity: severities[roundFindings[test].severity] ?? '',
      dueOn: round.day(remedyDue),
    }
    const cells = row.cells.flatMap(({id: key}, column) => {
      const found = isRoundTest(test) && roundDistricts[column]?.findings[test]
      if (!found) return []
      const amounts = {damage: null, wronglyPaid: null, toReturn: toSatang(found.baht), returned: null}
      return {key, outcome: 'failed' as const, note: found.note, ...amounts}
    })
    const paper = {purpose, source, workDone: what, result: null, conclusion, files}
    const input = {cells, othersPassed: true, rows: [{key: row.id, ...paper, ...noFinding, ...finding}]}
    for (const typed of readTypedRows(grid, input, noFinding)) await saveGridRow(tx, round.id, typed, true)
  }
}

function addReportSteps(round: Round): void {
  const {put} = round
  const {conclusion, summary} = text
  let requestId = ''
  put(lastVisit + 19, 'auditor', async (tx) => {
    for (const {id, version} of await listEngagementObjectives(tx.db, round.id))
      await changeObjective(tx, round.id, id, {conclusion, version})
    await concludeEngagement(tx, round.id, {conclusion, version: (await lockRound(tx, round)).version})
    await saveEngagementReport(tx, round.id, {summary, rating: 'ควรปรับปรุง', version: 0})
    for (const finding of await listEngagementFindings(tx.db, round.id)) {
      const order = {...draftOrderFromFinding(finding, null, tx.today), what: finding.recommendation ?? ''}
      await saveOrderProposedInReport(tx, round.id, order, null)
    }
  })
  put(lastVisit + 20, 'chief-auditor', async (tx, deps) => {
    requestId = await proposeEngagementReport(tx, deps, round.id, {route: 'governor', note: null})
  })
  put(lastVisit + 22, 'governor', (tx, deps) =>
    signApprovalRequest(tx, deps, requestId, {outcome: 'order', words: null, returnTo: null, version: 1}),
  )
  put(lastVisit + 24, 'chief-auditor', async (tx, deps) => {
    const unsent = await listResultLetterBatch(tx.db, orNotFound(await engagementById(tx.db, round.id)))
    for (const {id, isRequired, agencyName, number: letter} of numberLetters(unsent, {letter: 'มห 0017.6/371'})) {
      const sending = {recipients: [agencyName], others: null, letter, sentOn: tx.today, way: 'letter' as const}
      if (isRequired) await recordDistribution(tx, deps, round.id, 'report', sending)
      else await sendFurtherResultLetter(tx, deps, round.id, id, {letter, onDay: tx.today})
    }
  })
}

/** Lists a district's findings, each with its part of the story. */
async function listDistrictFindings(tx: Tx, {id}: Round, district: RoundDistrict) {
  const agency = (await listAuditedAgencies(tx.db, id)).find(({agencyName}) => agencyName === district.name)
  const rows = (await listEngagementFindings(tx.db, id)).filter(({agencyId}) => agencyId === agency?.agencyId)
  return Object.keys(district.findings)
    .filter(isRoundTest)
    .map((test) => {
      const {baht, paidBaht} = orNotFound(district.findings[test])
      const row = orNotFound(rows.find(({title}) => title === text.findings[test].title))
      return {row, test, isDisputed: paidBaht !== undefined, returned: toSatang(paidBaht ?? baht)}
    })
}

/** Adds a district's response, its report of what it has corrected and paid, and the auditors' check of that report. */
function addDistrictSteps(round: Round, district: RoundDistrict, at: number): void {
  const {put} = round
  const list = (tx: Tx) => listDistrictFindings(tx, round, district)
  const buildLetter = ({today}: Tx, number: number) => ({
    doneOn: today,
    paperNumber: `${district.letterPrefix}/${number + 43 * at}`,
    signer: district.head,
    scans: [{field: 'scans', name: text.letterFileName, content: contentFromBytes(signedApprovalSlipPdf)}],
  })
  put(lastVisit + 11 + at, 'auditor', async (tx, deps) => {
    const own = await list(tx)
    const rows = own.map(({row, test, isDisputed}) => ({
      ...{key: row.id, owner: row.owner, actionDueOn: row.dueOn},
      ...(isDisputed
        ? {stance: 'in-part' as const, reasons: text.dispute.reasons, action: text.dispute.action}
        : {stance: 'agree' as const, reasons: null, action: text.actions[test]}),
    }))
    await recordLetterForFindings(
      tx,
      deps,
      own.map(({row}) => row),
      {...buildLetter(tx, 1412), rows},
    )
    for (const {row} of own.filter(({isDisputed}) => isDisputed)) {
      const {id: answer, version} = orNotFound((await listFindingResponses(tx.db, row.id)).at(-1))
      await replyToAgencyResponse(tx, row.id, {reply: text.dispute.reply, answer, version})
    }
  })
  put(lastVisit + 33 + at, 'auditor', async (tx, deps) => {
    const rows = (await list(tx)).map(({row, test, isDisputed, returned}) => ({
      key: row.id,
      returned,
      ...(isDisputed ? {percent: 40, words: text.dispute.progress} : {percent: 100, words: text.progress[test]}),
    }))
    await recordAgencyReply(tx, deps, {...buildLetter(tx, 1786), rows})
  })
  put(lastVisit + 38, 'chief-auditor', async (tx) => {
    for (const {row, test, isDisputed} of await list(tx)) {
      const step = {onDay: tx.today, returned: null, version: row.version}
      if (isDisputed) {
        await recordFollowUp(tx, row.id, {...step, words: text.dispute.seen})
        continue
      }
      const evidence = [buildTextFileUpload(workText.remedyFileName, text.progress[test])]
      await verifyFinding(tx, row.id, {...step, words: storiesText.remedyVerified, outcome: 'verified'}, evidence)
      const {version} = await findings.locked(tx, row.id, null)
      await closeFinding(tx, row.id, {words: storiesText.remedyClosed, version})
    }
  })
}
