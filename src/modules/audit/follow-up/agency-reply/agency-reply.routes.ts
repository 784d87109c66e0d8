import type {Deps, Translate} from '#core'
import {conflict, type Message, orNotFound, type Problem, pluckIds} from '#lib'
import {createSignerWidgets} from '#services/signatures'
import type {Day} from '#thai'
import {
  type Ctx,
  correctionReason,
  field,
  formGroup,
  parseQueryParams,
  type Routes,
  rowField,
  withdrawalForm,
  withQuery,
} from '#web'
import {buildFieldError, optionalText} from '#web/fields'
import {agenciesById} from '../../agencies.ts'
import {followMergers} from '../../fieldwork/report/agency-letter.ts'
import {letterFields} from '../../fieldwork/stage/response-letter.ts'
import {getRecordForFormRow, sectionedFormView, validateNoFutureDates} from '../../fieldwork/stage/stage-form.ts'
import {findEarliestLetterDate, findObstacleAfterVerification} from '../../from-paper/letter.actions.ts'
import {calculateFindingBalance} from '../finding/balance.ts'
import {assertNotBarredFromFinding, listBarredFindingIds} from '../finding/barring-impairments.ts'
import {listFindingProblems} from '../finding/finding.invariants.ts'
import {buildFindingFormCrumbs, loadFinding} from '../finding/finding-forms.ts'
import {lockFindingForFollowUp} from '../finding/follow-up/follow-up.actions.ts'
import {roundCrumbs} from '../round/round.page.ts'
import {
  listFollowUpRounds,
  listOpenOrOwingFindings,
  type RoundFinding,
  readLetterFindingIds,
} from '../round/round.store.ts'
import {agencyReplyWithdrawal, recordAgencyReply} from './agency-reply.actions.ts'
import {findReplyWithEntry, listAgencyReplies} from './agency-reply.store.ts'
import {
  agencyReplyPath,
  buildReplyRowFields,
  findRepeatedReceipt,
  findSimilarReceipt,
  isRowBlank,
  type ReplyRow,
  takesReply,
  validateReplyRow,
} from './agency-reply.ts'

/** The form offers to withdraw this many of the agency's latest replies. */
const maxListedReplies = 3

/** Loads the finding of the address, its agency's recorded replies, and the round from which the form was opened. */
async function loadAgency(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const finding = await loadFinding(deps, 'follow-up')(ctx)
  const addresseeId = await followMergers(db, finding.agencyId)
  const roundId = ctx.state.body.round ?? parseQueryParams(ctx).round
  const rounds = (await listFollowUpRounds(db)).filter(({unitId}) => unitId === finding.unitId)
  return {
    finding,
    addresseeId,
    agencyName: (await agenciesById(db)).get(addresseeId)?.name ?? '',
    rounds,
    round: rounds.find(({id}) => id === roundId),
    replies: await listAgencyReplies(db, finding),
  }
}

type Agency = Awaited<ReturnType<typeof loadAgency>>

/** Adds the findings that take a reply. They have the numbers of the reply table that the agency was last sent. */
async function loadReplyForm(ctx: Ctx, deps: Deps) {
  const agency = await loadAgency(ctx, deps)
  const {finding, addresseeId, round, rounds} = agency
  const {caller} = ctx.state
  await assertNotBarredFromFinding({...caller, db: deps.db, today: deps.clock.today()}, finding)
  const own = (await listOpenOrOwingFindings(deps.db, finding.unitId)).filter(
    (row) => row.addresseeId === addresseeId && takesReply(row),
  )
  const barredIds = await listBarredFindingIds(deps, caller, own)
  const letter = (round ? [round] : rounds.filter(({hasEnded}) => !hasEnded))
    .flatMap(({letters}) => letters)
    .find((each) => !each.remindsId && readLetterFindingIds(each).some((id) => pluckIds(own).includes(id)))
  const order = [...new Set([...(letter ? readLetterFindingIds(letter) : []), ...pluckIds(own)])]
  const findings = own
    .filter(({id}) => !barredIds.has(id))
    .map((row) => ({...row, position: order.indexOf(row.id) + 1}))
    .sort((one, other) => one.position - other.position)
  return {...agency, findings, hasBarred: barredIds.size > 0}
}

type ReplyForm = Awaited<ReturnType<typeof loadReplyForm>>

function describeFinding(row: RoundFinding, t: Translate): string {
  const {outstanding} = calculateFindingBalance(row)
  return [
    row.engagementTitle ?? `${t(`followUp.source.${row.source}`)} ${row.sourceLetter ?? ''}`,
    row.state === 'closed'
      ? t('finding.state.closed')
      : row.percent !== null && t('agencyReply.soFar', {percent: row.percent}),
    outstanding && t('report.finding.owes', {amount: outstanding}),
  ]
    .filter(Boolean)
    .join(' · ')
}

function buildSections({finding, round, agencyName, findings, replies, hasBarred}: ReplyForm, t: Translate) {
  const links = replies.slice(0, maxListedReplies).map(([{id, doneOn: day, paperNumber}]) => ({
    label: t('agencyReply.withdrawLink', {day, letter: paperNumber ?? '–'}),
    href: withQuery(`${agencyReplyPath(finding.id)}/${id}/withdrawal`, {round: round?.id}),
  }))
  return [
    {
      title: t('agencyReply.letterOf', {agency: agencyName}),
      note: hasBarred ? t('agencyReply.barred') : null,
      fields: Object.keys(letterFields),
    },
    ...findings.map((row) => ({
      title: `${row.position}. ${row.title}`,
      note: describeFinding(row, t),
      fields: [row.id],
    })),
    {
      title: t('agencyReply.recorded'),
      note: links.length > 0 ? t('agencyReply.recordedNote') : null,
      links,
      fields: [],
    },
  ]
}

/** Checks a row against what is stored on its finding, so that the form shows all errors at once. */
async function checkRow(deps: Deps, row: ReplyRow, finding: ReplyForm['findings'][number], doneOn: Day | undefined) {
  const {key, stance, percent, returned, receiptOn, reference = null} = row
  const {db, clock} = deps
  const problems: Problem[] = validateReplyRow(row)
  if (doneOn && (stance || typeof percent === 'number')) {
    const day = await findEarliestLetterDate(db, finding)
    if (doneOn < day)
      problems.push(buildFieldError('doneOn', 'agencyReply.problem.beforeEarlier', {number: finding.position, day}))
    const obstacle = typeof percent === 'number' && findObstacleAfterVerification(finding, doneOn, percent)
    if (obstacle) problems.push({field: rowField('percent', key), message: obstacle})
  }
  if (!returned || findRepeatedReceipt(row, finding.receipts)) return problems
  const receipt = {id: '', receivedOn: receiptOn ?? clock.today(), amount: returned, reference}
  const ofReceipt = await listFindingProblems({db, today: clock.today()}, key, (stored) => ({
    returned: (stored.returned ?? 0) + returned,
    receipts: [...stored.receipts, receipt],
  }))
  return [...problems, ...ofReceipt.map((problem) => ({...problem, field: rowField(problem.field, key)}))]
}

function askAboutReceipt(row: ReplyRow, {position: number, receipts}: ReplyForm['findings'][number]): Message[] {
  const repeated = findRepeatedReceipt(row, receipts)
  const stored = repeated ?? findSimilarReceipt(row, receipts)
  if (!stored) return []
  const values = {number, amount: stored.amount, day: stored.receivedOn}
  return [{key: repeated ? 'agencyReply.question.repeated' : 'agencyReply.question.similar', values}]
}

export function agencyReplyRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<Agency>(router, deps, {
    messages: 'agencyReply',
    above: ({finding, round}, t) => (round ? roundCrumbs(round, t) : buildFindingFormCrumbs(finding, t)),
  })
  const round = field.hidden(optionalText(26))
  const suggest = (agency: Agency) => ({round: agency.round?.id})
  form('record', {
    path: agencyReplyPath(':id'),
    load: (ctx) => loadReplyForm(ctx, deps),
    requireOpen({findings}) {
      if (findings.length === 0) throw conflict('followUp.problem.notOpen')
    },
    fields: {...letterFields, rows: buildReplyRowFields(), round},
    adapt: ({findings}) => ({rows: buildReplyRowFields(findings)}),
    widgets({finding, findings, addresseeId}, t, ctx) {
      const ofAddressee = findings.find(({agencyId}) => agencyId === addresseeId) ?? finding
      return createSignerWidgets(deps, 'agency-progressed')(ofAddressee, t, ctx)
    },
    suggest,
    version: ({finding}) => finding.version,
    ...sectionedFormView<ReplyForm>(buildSections),
    async check({doneOn, rows = []}, {finding, findings}) {
      const filled = rows.filter((row) => !isRowBlank(row))
      const problems = await Array.fromAsync(filled, (row) =>
        checkRow(deps, row, getRecordForFormRow(findings, row.key), doneOn),
      )
      const {id} = findings.find((each) => each.id === finding.id) ?? findings[0] ?? finding
      const empty = buildFieldError(rowField('words', id), 'agencyReply.problem.empty')
      return [
        ...validateNoFutureDates({doneOn}, deps.clock.today()),
        ...(filled.length === 0 ? [empty] : problems.flat()),
      ]
    },
    questions: ({findings}, {rows}) =>
      rows.flatMap((row) => askAboutReceipt(row, getRecordForFormRow(findings, row.key))),
    async run(tx, {finding}, {round: _, ...input}, {version}) {
      await lockFindingForFollowUp(tx, finding.id, 'follow-up', version)
      await recordAgencyReply(tx, deps, input)
    },
  })
  async function loadReply(ctx: Ctx) {
    const agency = await loadAgency(ctx, deps)
    const reply = orNotFound(findReplyWithEntry(agency.replies, String(ctx.params.entry)))
    return {
      ...agency,
      id: agency.finding.id,
      entry: reply[0],
      count: new Set(reply.map(({subjectId}) => subjectId)).size,
    }
  }
  form('withdraw', {
    path: `${agencyReplyPath(':id')}/:entry/withdrawal`,
    load: loadReply,
    ...withdrawalForm(deps, agencyReplyWithdrawal),
    fields: {reason: correctionReason, round},
    suggest,
    lead: ({agencyName: agency, entry, count}) => ({
      agency,
      day: entry.doneOn,
      letter: entry.paperNumber ?? '–',
      count,
    }),
  })
}
