// The steps from which the example's dockets are built. Each calls the same action as the pages, with the input that a
// user would enter.
import {anonymousActor, type Deps, type Tx, transact} from '#core'
import {enterComplaint} from '#modules/integrity/complaint/complaint.actions.ts'
import {complaintEntryFields} from '#modules/integrity/complaint/complaint.ts'
import {publicComplaintFields} from '#modules/integrity/complaint/letter.ts'
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import {addAccused} from '#modules/integrity/docket/docket.actions.ts'
import {assignPersonToDocket} from '#modules/integrity/docket/guard.ts'
import {lockDocket, lockDocketForAction} from '#modules/integrity/docket/lock.ts'
import {fileGrievance} from '#modules/integrity/grievance/grievance.actions.ts'
import {listInquiryMembers} from '#modules/integrity/inquiry/members.ts'
import {findDocketStepKind} from '#modules/integrity/kinds.ts'
import {submitPublicComplaint} from '#modules/integrity/report/report.actions.ts'
import {resolveOfficialByName} from '#modules/integrity/step/ask.ts'
import {recordOrSubmitDocketStep, resolveStepAccused} from '#modules/integrity/step/step.actions.ts'
import type {StepKind} from '#modules/integrity/step/step.ts'
import {buildStepForm} from '#modules/integrity/step/step-form.ts'
import {buildStepContext} from '#modules/integrity/step/step-write.ts'
import {loadActorByUsername} from '#services/accounts'
import {signApprovalRequest} from '#services/approvals'
import {toAnonymousPortalCaller} from '#services/portal'
import {addDays, type Day, formatDay} from '#thai'
import {parseFields, type RequestState} from '#web'
import {buildDemoCaller} from '../acting.ts'
import {exampleLang} from '../language.ts'
import {officeText} from './texts/index.ts'

/**
 * The context of a scenario's steps. `deps` has the clock of the current step's date; `docketId` is set by the first
 * step.
 */
type ScenarioContext = {
  deps: Deps
  provinceId: string
  docketId: string
  letter(): string
  orderNumber(day: Day): string
}
export type DemoComplaintCaseStep = (scene: ScenarioContext) => Promise<unknown>

/** A docket's history: each entry is a number of days ago and the steps taken on that day. */
export type ComplaintCaseScenario = [ago: number, ...deeds: DemoComplaintCaseStep[]][]

type FormInput = RequestState['body']

const typedDay = (day: Day): string => formatDay(day, 'th', 'numeric')
const today = ({deps}: ScenarioContext) => deps.clock.today()

async function as<T>({deps}: ScenarioContext, account: string | null, act: (tx: Tx) => Promise<T>): Promise<T> {
  const actor = account === null ? anonymousActor : await loadActorByUsername(deps, account)
  const caller = await buildDemoCaller(deps, actor)
  return transact(deps, account === null ? toAnonymousPortalCaller(caller) : caller, act)
}

async function official(scene: ScenarioContext, name: string) {
  const found = await resolveOfficialByName({db: scene.deps.db, provinceId: scene.provinceId, day: today(scene)}, name)
  if ('key' in found) throw new Error(`the example workbook has no ${name}`)
  return found
}

export const complaintEntryStep =
  (against: string, typed: FormInput, by = 'hr-officer'): DemoComplaintCaseStep =>
  async (scene) => {
    const receivedOn = typedDay(today(scene))
    const centre = typed.channel === 'damrongtham' && {centreOn: typedDay(addDays(today(scene), -1))}
    const input = parseFields(complaintEntryFields, {channel: 'letter', signed: 'yes', receivedOn, ...centre, ...typed})
    const entry = {unitId: scene.provinceId, input, accused: [await official(scene, against)], files: []}
    scene.docketId = (await as(scene, by, (tx) => enterComplaint(tx, scene.deps, entry))).id ?? ''
  }

/** Submits a complaint through the public page. The head of HR then names the accused and assigns the case officer. */
export const publicComplaintStep =
  (against: string, typed: FormInput): DemoComplaintCaseStep =>
  async (scene) => {
    const {deps} = scene
    const letter = parseFields(publicComplaintFields, typed)
    await as(scene, null, (tx) => submitPublicComplaint(tx, deps, letter))
    const sent = deps.db.selectFrom('docket').select('id').where('title', '=', letter.title)
    scene.docketId = (await sent.executeTakeFirstOrThrow()).id
    const accused = await official(scene, against)
    const officer = await loadActorByUsername(deps, 'hr-officer')
    await as(scene, 'hr-head', async (tx) => {
      const dossier = await addAccused(tx, await lockDocketForAction(tx, scene.docketId, 'assign'), accused)
      await assignPersonToDocket(tx, dossier, officer, 'officer')
    })
  }

export const grievanceFilingStep =
  (knownDaysBefore: number, typed: FormInput): DemoComplaintCaseStep =>
  async (scene) => {
    const days = {receivedOn: typedDay(today(scene)), causeKnownOn: typedDay(addDays(today(scene), -knownDaysBefore))}
    scene.docketId = (await as(scene, 'hr-officer', (tx) => fileGrievance(tx, scene.deps, {...days, ...typed}, []))).id
  }

/**
 * Records a docket step, or submits it for approval. Fields missing from `typed` keep the form's defaults, and all
 * committee members count as present.
 */
export const createComplaintCaseFormStep =
  (name: DocketStepName, typed: FormInput = {}, by = 'hr-officer'): DemoComplaintCaseStep =>
  (scene) =>
    as(scene, by, async (tx) => {
      const {deps, docketId} = scene
      const kind = findDocketStepKind(name) as StepKind
      const dossier = await lockDocket(tx, docketId)
      const at = buildStepContext(tx, deps, dossier, resolveStepAccused(kind, dossier, null)?.id)
      const {first} = await buildStepForm(kind, at, String)
      const present = listInquiryMembers(at, tx.today).map(({key}) => key)
      const nextNumber = () => (kind.isOrder ? scene.orderNumber(tx.today) : scene.letter())
      const letter = first.letter || (kind.letter && name !== 'charged' ? nextNumber() : '')
      await recordOrSubmitDocketStep(tx, deps, {
        docketId,
        kind: name,
        body: {...first, signer: '', letter, present, ...typed},
      })
    })

/**
 * Returns a seeding step that records a disciplinary charge. The alleged misconduct is dated `actDaysBefore` days
 * earlier, and that date is prepended to the text describing its time and place.
 */
export const createDisciplinaryChargeStep =
  (actDaysBefore: number, typed: Record<string, string>): DemoComplaintCaseStep =>
  (scene) => {
    const day = formatDay(addDays(today(scene), -actDaysBefore), exampleLang, 'long')
    return createComplaintCaseFormStep('charged', {
      ...typed,
      whenWhere: officeText.whenWhere(day, typed.whenWhere ?? ''),
    })(scene)
  }

const signature =
  (account: string, outcome: 'agree' | 'approve'): DemoComplaintCaseStep =>
  async (scene) => {
    const {id, version} = await scene.deps.db
      .selectFrom('docketStep')
      .innerJoin('decision', 'decision.id', 'docketStep.decisionId')
      .select(['decision.id', 'decision.version'])
      .where('docketId', '=', scene.docketId)
      .where('docketStep.state', '=', 'proposed')
      .executeTakeFirstOrThrow()
    await as(scene, account, (tx) =>
      signApprovalRequest(tx, scene.deps, id, {outcome, words: null, returnTo: null, version}),
    )
  }

export const headOfOfficeAgreementStep = signature('head-of-office', 'agree')

/** Submits a docket step and has it agreed and approved on the same day. */
export const createApprovedComplaintCaseStep =
  (kind: DocketStepName, typed: FormInput): DemoComplaintCaseStep =>
  async (scene) => {
    for (const action of [
      createComplaintCaseFormStep(kind, typed),
      headOfOfficeAgreementStep,
      signature('governor', 'approve'),
    ])
      await action(scene)
  }

export const complaintAcceptedStep = (text: string): DemoComplaintCaseStep =>
  createApprovedComplaintCaseStep('screened', {end: 'ours', marks: ['signed', 'identified', 'enough'], words: text})
export const complaintAcknowledgementStep = createComplaintCaseFormStep('told', {what: 'receipt'})
export const handDeliveryInput = {way: 'hand'}
