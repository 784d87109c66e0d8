// The forms for mistakes in a docket that staff entered: correcting its text or channel, and withdrawing the whole
// docket.

import type {Reader} from '#core'
import {conflict, idsOf} from '#lib'
import {withdrawMarks} from '#services/from-paper'
import {bangkokDay} from '#thai'
import {wasHandedOver} from '../../centre/centre.store.ts'
import {complainantsOf} from '../../complainant/complainant.store.ts'
import {bodies} from '../../complaint/complaint.ts'
import {matterFields} from '../../complaint/letter.ts'
import {takeOut} from '../../correction/correction.actions.ts'
import {kindOf} from '../../kinds.ts'
import {idsJoinedTo} from '../../screening/joined.store.ts'
import * as ask from '../../step/ask.ts'
import {thai} from '../../step/paper.ts'
import type {At} from '../../step/step.ts'
import {stepContext, writeStep} from '../../step/step-write.ts'
import {dockets, stepRowsOf} from '../docket.store.ts'
import {type Channel, channels, docketSubject} from '../docket.ts'
import type {Dossier, Step} from '../dossier.ts'
import {lockDocket} from '../lock.ts'
import {raiseAlert, requireReviewer} from '../oversight.ts'
import {peopleForm, problem} from './people.ts'
import {requireEditable} from './whom.ts'

const typedChannels: Channel[] = channels.filter((channel) => channel !== 'web' && channel !== 'damrongtham')

/**
 * Whether staff may correct a docket's text. They may not if it came directly from the public page or the centre, so
 * that they cannot suppress a complaint.
 */
export async function mayReword(db: Reader, {docket}: Dossier): Promise<boolean> {
  if (docket.channel === 'web' || docket.state === 'withdrawn') return false
  return docket.channel !== 'damrongtham' || !(await wasHandedOver(db, docket.id))
}

const involvesOthers = (step: Step) =>
  step.decisionId !== null ||
  step.kind === 'committee-answered' ||
  (step.kind === 'sent-on' && step.details.route === 'service')

export async function mayWithdrawEntry(db: Reader, dossier: Dossier): Promise<boolean> {
  const {docket, steps, proposed} = dossier
  if (!(await mayReword(db, dossier)) || [...steps, ...proposed].some(involvesOthers)) return false
  const wasSigned = (await stepRowsOf(db, docket.id)).some((row) => row.state === 'revoked' && row.decisionId !== null)
  return !wasSigned && (await idsJoinedTo(db, docket.id)).length === 0
}

const reason = () => ask.lines(1000, {label: 'dockets.field.reason'})

export const entryWithdrawal = peopleForm({
  name: 'withdrawal',
  path: 'withdrawal',
  by: 'assign',
  isCorrection: true,
  async asks(at) {
    if (!(await mayWithdrawEntry(at.db, at))) throw conflict('dockets.problem.notWithdrawable')
    return {reason: reason()}
  },
  async act(tx, at, {reason}) {
    const {deps, docket} = at
    await requireReviewer(tx, at, 'dockets.problem.noReviewer')
    const proceedings = at.steps.filter(({kind}) => kind !== 'grievance-filed' && !kindOf(kind)?.aside)
    await takeOut(tx, deps, at, proceedings, {state: 'withdrawn', reason})
    await withdrawMarks(tx, {subject: docketSubject, id: docket.id}, reason)
    const emptied = stepContext(tx, deps, await lockDocket(tx, docket.id))
    await writeStep(tx, emptied, {kind: 'entry-withdrawn', details: {stepIds: idsOf(proceedings)}, words: reason})
    await raiseAlert(tx, at, {key: 'dockets.alert.withdrawn'})
  },
})

const texts = ['against', 'what', 'whenWhere', 'evidence', 'witnesses'] as const

function rewordingAsks(at: At): ask.Asks {
  const {docket} = at
  const textAsk = (name: (typeof texts)[number]): ask.Ask<string | null> => {
    const {help: _, ...widget} = matterFields[name].widget
    const {schema} = matterFields[name]
    return {schema, widget: {...widget, label: `docket.field.${name}`}, first: docket[name] ?? '', say: (text) => text}
  }
  if (docket.kind === 'grievance') return {what: textAsk('what')}
  const textAsks = Object.fromEntries(texts.map((name) => [name, textAsk(name)]))
  // This channel cannot be changed, because the handover record and the deadlines depend on it.
  if (docket.channel === 'damrongtham') return textAsks
  return {
    channel: ask.one(ask.worded('docket.channel', typedChannels), {
      label: 'docket.field.channel',
      first: docket.channel,
    }),
    ...textAsks,
  }
}

/** Lists the fields that the form changes. A value that failed to parse counts as changed. */
const changedIn = (at: At, input: Record<string, unknown>) =>
  (['channel', ...texts] as const).filter((name) => name in rewordingAsks(at) && input[name] !== at.docket[name])

/** Derives a docket's `sender` and `anonymous` columns from its new channel. */
async function arrivalBy({db, docket}: At, channel: string) {
  if (bodies.includes(channel)) return {sender: thai(`docket.channel.${channel}`), anonymous: 0}
  const complainants = await complainantsOf(db, docket.id)
  return {sender: null, anonymous: Number(complainants.every(({identitySealed}) => identitySealed === null))}
}

/**
 * The form that corrects a docket's text and channel. The complainant's name is not redacted from the new text, because
 * an officer could otherwise test names until one disappeared.
 */
export const rewording = peopleForm({
  name: 'rewording',
  path: 'rewording',
  by: 'edit',
  versioned: true,
  isCorrection: true,
  async asks(at): Promise<ask.Asks> {
    if (!(await mayReword(at.db, at))) throw conflict('dockets.problem.notTyped')
    return {...rewordingAsks(at), reason: reason()}
  },
  problems: (at, input) => (changedIn(at, input).length === 0 ? [problem('what', 'unchanged')] : []),
  async act(tx, at, input) {
    const {docket} = at
    const changed = changedIn(at, input)
    const arrival = changed.includes('channel') && (await arrivalBy(at, String(input.channel)))
    await dockets.change(
      tx,
      docket,
      {...Object.fromEntries(changed.map((name) => [name, input[name]])), ...arrival},
      'corrected',
    )
    const summary = changed.map((name) => ({
      label: `dockets.rewording.${name}Was`,
      value: rewordingAsks(at)[name]?.say(docket[name]) ?? '-',
    }))
    if (arrival && docket.sender) summary.push({label: 'dockets.correction.senderWas', value: docket.sender})
    await writeStep(tx, at, {kind: 'note', details: {}, words: String(input.reason), said: summary})
    const isJustTyped = docket.recordedByName === tx.actor.name && bangkokDay(docket.recordedAt) === tx.today
    if (!isJustTyped) await raiseAlert(tx, at, {key: 'dockets.alert.reworded'})
    await requireEditable(tx, at)
  },
})
