// The steps from which the example's dockets are built. Each calls the same action as the pages, with the input that a
// user would enter.
import {type Deps, nobody, type Tx, transact} from '#core'
import {enterComplaint} from '#modules/integrity/complaint/complaint.actions.ts'
import {entryFields} from '#modules/integrity/complaint/complaint.ts'
import {letterFields} from '#modules/integrity/complaint/letter.ts'
import type {StepName} from '#modules/integrity/docket/details.ts'
import {addAccused} from '#modules/integrity/docket/docket.actions.ts'
import {giveDuty} from '#modules/integrity/docket/guard.ts'
import {lockDocket, lockDocketFor} from '#modules/integrity/docket/lock.ts'
import {fileGrievance} from '#modules/integrity/grievance/grievance.actions.ts'
import {membersOf} from '#modules/integrity/inquiry/members.ts'
import {kindOf} from '#modules/integrity/kinds.ts'
import {sendLetter} from '#modules/integrity/report/report.actions.ts'
import {officialMeant} from '#modules/integrity/step/ask.ts'
import {takeStep, whoOf} from '#modules/integrity/step/step.actions.ts'
import type {StepKind} from '#modules/integrity/step/step.ts'
import {formOf} from '#modules/integrity/step/step-form.ts'
import {stepContext} from '#modules/integrity/step/step-write.ts'
import {actorNamed} from '#services/accounts'
import {sign} from '#services/approvals'
import {asSender} from '#services/portal'
import {addDays, type Day, formatDay} from '#thai'
import {parseFields, type State} from '#web'
import {callerOf} from '../acting.ts'
import {exampleLang} from '../language.ts'
import {officeText} from './texts/index.ts'

/**
 * The context of a scenario's steps. `deps` has the clock of the current step's date; `docketId` is set by the first
 * step.
 */
type Scene = {deps: Deps; provinceId: string; docketId: string; letter(): string; orderNumber(day: Day): string}
export type Deed = (scene: Scene) => Promise<unknown>

/** A docket's history: each entry is a number of days ago and the steps taken on that day. */
export type Story = [ago: number, ...deeds: Deed[]][]

type Typed = State['body']

const typedDay = (day: Day): string => formatDay(day, 'th', 'numeric')
const today = ({deps}: Scene) => deps.clock.today()

async function as<T>({deps}: Scene, account: string | null, act: (tx: Tx) => Promise<T>): Promise<T> {
  const actor = account === null ? nobody : await actorNamed(deps, account)
  const caller = await callerOf(deps, actor)
  return transact(deps, account === null ? asSender(caller) : caller, act)
}

async function official(scene: Scene, name: string) {
  const found = await officialMeant({db: scene.deps.db, provinceId: scene.provinceId, day: today(scene)}, name)
  if ('key' in found) throw new Error(`the example workbook has no ${name}`)
  return found
}

export const entered =
  (against: string, typed: Typed, by = 'hr-officer'): Deed =>
  async (scene) => {
    const receivedOn = typedDay(today(scene))
    const centre = typed.channel === 'damrongtham' && {centreOn: typedDay(addDays(today(scene), -1))}
    const input = parseFields(entryFields, {channel: 'letter', signed: 'yes', receivedOn, ...centre, ...typed})
    const entry = {unitId: scene.provinceId, input, accused: [await official(scene, against)], files: []}
    scene.docketId = (await as(scene, by, (tx) => enterComplaint(tx, scene.deps, entry))).id ?? ''
  }

/** Submits a complaint through the public page. The head of HR then names the accused and assigns the case officer. */
export const reported =
  (against: string, typed: Typed): Deed =>
  async (scene) => {
    const {deps} = scene
    const letter = parseFields(letterFields, typed)
    await as(scene, null, (tx) => sendLetter(tx, deps, letter))
    const sent = deps.db.selectFrom('docket').select('id').where('title', '=', letter.title)
    scene.docketId = (await sent.executeTakeFirstOrThrow()).id
    const accused = await official(scene, against)
    const officer = await actorNamed(deps, 'hr-officer')
    await as(scene, 'hr-head', async (tx) => {
      const dossier = await addAccused(tx, await lockDocketFor(tx, scene.docketId, 'assign'), accused)
      await giveDuty(tx, dossier, officer, 'officer')
    })
  }

export const grieved =
  (knownDaysBefore: number, typed: Typed): Deed =>
  async (scene) => {
    const days = {receivedOn: typedDay(today(scene)), causeKnownOn: typedDay(addDays(today(scene), -knownDaysBefore))}
    scene.docketId = (await as(scene, 'hr-officer', (tx) => fileGrievance(tx, scene.deps, {...days, ...typed}, []))).id
  }

/**
 * Records a docket step, or submits it for approval. Fields missing from `typed` keep the form's defaults, and all
 * committee members count as present.
 */
export const step =
  (name: StepName, typed: Typed = {}, by = 'hr-officer'): Deed =>
  (scene) =>
    as(scene, by, async (tx) => {
      const {deps, docketId} = scene
      const kind = kindOf(name) as StepKind
      const dossier = await lockDocket(tx, docketId)
      const at = stepContext(tx, deps, dossier, whoOf(kind, dossier, null)?.id)
      const {first} = await formOf(kind, at, String)
      const present = membersOf(at, tx.today).map(({key}) => key)
      const nextNumber = () => (kind.isOrder ? scene.orderNumber(tx.today) : scene.letter())
      const letter = first.letter || (kind.letter && name !== 'charged' ? nextNumber() : '')
      await takeStep(tx, deps, {docketId, kind: name, body: {...first, letter, present, ...typed}})
    })

/** Records a charge, and puts the date of the act before its time and place. */
export const chargedWith =
  (actDaysBefore: number, typed: Record<string, string>): Deed =>
  (scene) => {
    const day = formatDay(addDays(today(scene), -actDaysBefore), exampleLang, 'long')
    return step('charged', {...typed, whenWhere: officeText.whenWhere(day, typed.whenWhere ?? '')})(scene)
  }

const signature =
  (account: string, outcome: 'agree' | 'approve'): Deed =>
  async (scene) => {
    const {id, version} = await scene.deps.db
      .selectFrom('docketStep')
      .innerJoin('decision', 'decision.id', 'docketStep.decisionId')
      .select(['decision.id', 'decision.version'])
      .where('docketId', '=', scene.docketId)
      .where('docketStep.state', '=', 'proposed')
      .executeTakeFirstOrThrow()
    await as(scene, account, (tx) => sign(tx, scene.deps, id, {outcome, words: null, returnTo: null, version}))
  }

export const agreed = signature('head-of-office', 'agree')

/** Submits a docket step and has it agreed and approved on the same day. */
export const signed =
  (kind: StepName, typed: Typed): Deed =>
  async (scene) => {
    for (const deed of [step(kind, typed), agreed, signature('governor', 'approve')]) await deed(scene)
  }

export const takenUp = (text: string): Deed =>
  signed('screened', {end: 'ours', marks: ['signed', 'identified', 'enough'], words: text})
export const receiptSent = step('told', {what: 'receipt'})
export const byHand = {way: 'hand'}
