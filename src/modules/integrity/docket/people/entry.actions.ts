// The forms for mistakes in a docket that staff entered: correcting its text or channel, and withdrawing the whole
// docket.

import type {Reader} from '#core'
import {conflict, pluckIds} from '#lib'
import {withdrawPaperEntries} from '#services/signatures'
import {bangkokDay} from '#thai'
import {wasHandedOverByCentre} from '../../centre/centre.store.ts'
import {listComplainants} from '../../complainant/complainant.store.ts'
import {complaintChannelsFromAuthorities} from '../../complaint/complaint.ts'
import {complaintContentFields} from '../../complaint/letter.ts'
import {markStepsWithdrawnOrRevoked} from '../../correction/retraction.actions.ts'
import {findDocketStepKind} from '../../kinds.ts'
import {listMergedDocketIds} from '../../screening/joined.store.ts'
import * as ask from '../../step/ask.ts'
import {thai} from '../../step/paper.ts'
import type {DocketStepContext} from '../../step/step.ts'
import {buildStepContext, writeStep} from '../../step/step-write.ts'
import {dockets, listDocketStepRows} from '../docket.store.ts'
import {type ComplaintChannel, complaintChannels, docketSubject} from '../docket.ts'
import type {DocketStep, Dossier} from '../dossier.ts'
import {lockDocket} from '../lock.ts'
import {raiseDocketAlert, requireAlertReviewer} from '../oversight.ts'
import {buildDocketFieldError, defineDocketPeopleForm} from './people.ts'
import {refreshAccessAndAssertStaffed} from './person-choice.ts'

const staffChannels: ComplaintChannel[] = complaintChannels.filter(
  (channel) => channel !== 'web' && channel !== 'damrongtham',
)

/**
 * Whether staff may edit a docket's text. They may not if the complaint came directly from the public web form or the
 * Damrongtham centre. This stops staff from suppressing a complaint by rewriting it.
 */
export async function canRewordDocket(db: Reader, {docket}: Dossier): Promise<boolean> {
  if (docket.channel === 'web' || docket.state === 'withdrawn') return false
  return docket.channel !== 'damrongtham' || !(await wasHandedOverByCentre(db, docket.id))
}

const involvesOthers = (step: DocketStep) =>
  step.decisionId !== null ||
  step.kind === 'committee-answered' ||
  (step.kind === 'sent-on' && step.details.route === 'service')

export async function canWithdrawDocket(db: Reader, dossier: Dossier): Promise<boolean> {
  const {docket, steps, proposed} = dossier
  if (!(await canRewordDocket(db, dossier)) || [...steps, ...proposed].some(involvesOthers)) return false
  const wasSigned = (await listDocketStepRows(db, docket.id)).some(
    (row) => row.state === 'revoked' && row.decisionId !== null,
  )
  return !wasSigned && (await listMergedDocketIds(db, docket.id)).length === 0
}

const reason = () => ask.multilineTextQuestion(1000, {label: 'dockets.field.reason'})

export const docketWithdrawalForm = defineDocketPeopleForm({
  name: 'withdrawal',
  path: 'withdrawal',
  by: 'assign',
  isCorrection: true,
  async asks(at) {
    if (!(await canWithdrawDocket(at.db, at))) throw conflict('dockets.problem.notWithdrawable')
    return {reason: reason()}
  },
  async act(tx, at, {reason}) {
    const {deps, docket} = at
    await requireAlertReviewer(tx, at, 'dockets.problem.noReviewer')
    const proceedings = at.steps.filter(({kind}) => kind !== 'grievance-filed' && !findDocketStepKind(kind)?.aside)
    await markStepsWithdrawnOrRevoked(tx, deps, findDocketStepKind, at, proceedings, {state: 'withdrawn', reason})
    await withdrawPaperEntries(tx, {subject: docketSubject, id: docket.id}, reason)
    const emptied = buildStepContext(tx, deps, await lockDocket(tx, docket.id))
    await writeStep(tx, emptied, {kind: 'entry-withdrawn', details: {stepIds: pluckIds(proceedings)}, words: reason})
    await raiseDocketAlert(tx, at, {key: 'dockets.alert.withdrawn'})
  },
})

const textColumns = ['against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

function buildRewordingFields(at: DocketStepContext): ask.StepQuestions {
  const {docket} = at
  const textAsk = (name: (typeof textColumns)[number]): ask.StepQuestion<string | null> => {
    const {help: _, ...widget} = complaintContentFields[name].widget
    const {schema} = complaintContentFields[name]
    return {schema, widget: {...widget, label: `docket.field.${name}`}, first: docket[name] ?? '', say: (text) => text}
  }
  if (docket.kind === 'grievance') return {what: textAsk('what')}
  const textAsks = Object.fromEntries(textColumns.map((name) => [name, textAsk(name)]))
  // If the complaint came through the Damrongtham centre, do not offer to change its channel. The record of its
  // handover and its deadlines depend on that channel.
  if (docket.channel === 'damrongtham') return textAsks
  return {
    channel: ask.singleChoice(ask.translatedChoices('docket.channel', staffChannels), {
      label: 'docket.field.channel',
      first: docket.channel,
    }),
    ...textAsks,
  }
}

/** Lists the fields that the form changes. A value that failed to parse counts as changed. */
const listChangedFields = (at: DocketStepContext, input: Record<string, unknown>) =>
  (['channel', ...textColumns] as const).filter(
    (name) => name in buildRewordingFields(at) && input[name] !== at.docket[name],
  )

/**
 * Recalculates a docket's `sender` and `anonymous` columns when the channel through which the complaint arrived is
 * corrected.
 */
async function deriveSenderColumns({db, docket}: DocketStepContext, channel: string) {
  if (complaintChannelsFromAuthorities.includes(channel))
    return {sender: thai(`docket.channel.${channel}`), anonymous: 0}
  const complainants = await listComplainants(db, docket.id)
  return {sender: null, anonymous: Number(complainants.every(({identitySealed}) => identitySealed === null))}
}

/**
 * The form that corrects a docket's text and channel. The complainant's name is not redacted from the new text, because
 * an officer could otherwise test names until one disappeared.
 */
export const docketRewordingForm = defineDocketPeopleForm({
  name: 'rewording',
  path: 'rewording',
  by: 'edit',
  versioned: true,
  isCorrection: true,
  async asks(at): Promise<ask.StepQuestions> {
    if (!(await canRewordDocket(at.db, at))) throw conflict('dockets.problem.notTyped')
    return {...buildRewordingFields(at), reason: reason()}
  },
  problems: (at, input) =>
    listChangedFields(at, input).length === 0 ? [buildDocketFieldError('what', 'unchanged')] : [],
  async act(tx, at, input) {
    const {docket} = at
    const changed = listChangedFields(at, input)
    const arrival = changed.includes('channel') && (await deriveSenderColumns(at, String(input.channel)))
    await dockets.change(
      tx,
      docket,
      {...Object.fromEntries(changed.map((name) => [name, input[name]])), ...arrival},
      'corrected',
    )
    const summary = changed.map((name) => ({
      label: `dockets.rewording.${name}Was`,
      value: buildRewordingFields(at)[name]?.say(docket[name]) ?? '-',
    }))
    if (arrival && docket.sender) summary.push({label: 'dockets.correction.senderWas', value: docket.sender})
    await writeStep(tx, at, {kind: 'note', details: {}, words: String(input.reason), said: summary})
    const isJustTyped = docket.recordedByName === tx.actor.name && bangkokDay(docket.recordedAt) === tx.today
    if (!isJustTyped) await raiseDocketAlert(tx, at, {key: 'dockets.alert.reworded'})
    await refreshAccessAndAssertStaffed(tx, at)
  },
})
