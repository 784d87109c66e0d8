// The steps that amend or revoke a signed document. The original and the new document both remain in the docket.
import {type Problem, pluckIds} from '#lib'
import {linesToBlocks, textBlock} from '#services/approvals'
import {cleanText} from '#thai'
import {markPlaceForOffice} from '../acts.ts'
import {docketStepById} from '../docket/docket.store.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {joinThaiNames} from '../inquiry/wording.ts'
import {formatDocketDocumentCitation} from '../penalty/filing.ts'
import {findGovernorSubstitute} from '../power/commander.ts'
import * as ask from '../step/ask.ts'
import {changesPersonnelFile, isDocketOrderStep} from '../step/order-number.ts'
import {formatNamePositionAndAgency, loadStepLetterChanges, thai} from '../step/paper.ts'
import {
  type DocketSnapshot,
  type DocketStepContext,
  defineStepKind,
  markStepAsOptionalIf,
  readStepDocument,
  type StepDocument,
  type StepKind,
  type StepKindFinder,
} from '../step/step.ts'
import {buildStepDocumentBody, collectDocumentTexts} from '../step/step-wording.ts'
import {listStepsWithDependents} from './dependencies.ts'
import {markStepsWithdrawnOrRevoked} from './retraction.actions.ts'

const citeStep = (step: DocketStep) => `${thai(`docket.step.${step.kind}`)} ${formatDocketDocumentCitation(step)}`
const getStep = ({steps}: DocketSnapshot, id: string | undefined) => steps.find((step) => step.id === id) as DocketStep
const problem = (key: string): Problem[] => [{field: 'step', message: {key: `docket.problem.${key}`}}]

/** Loads a step's document with its edited head. Returns null for a step that was recorded from paper. */
const loadStepDocument = async ({db}: DocketStepContext, id: string): Promise<StepDocument | null> => {
  const paper = (await docketStepById(db, id))?.paper
  if (!paper) return null
  const {subject, references, ...head} = await loadStepLetterChanges(db, id)
  return {
    ...readStepDocument(paper),
    ...head,
    ...(subject && {title: subject}),
    ...(references && {refers: references}),
  }
}

/**
 * Whether the document of a step of type `kind` can be amended or revoked. `by` names the step type that would do so.
 * Only signed documents qualify. A revocation can be neither amended nor revoked, and an amendment can only be revoked.
 */
export const canAmendStepKind = (by: string, kind: StepKind | undefined): boolean =>
  Boolean(kind?.signed) && kind?.kind !== 'revoked' && kind?.kind !== by

export function defineAmendmentSteps(kindOf: StepKindFinder): StepKind[] {
  const papersFor = (by: string, {steps}: DocketSnapshot) =>
    steps.filter(({kind}) => canAmendStepKind(by, kindOf(kind)))

  function whichPaper(by: string, now: DocketSnapshot) {
    const choices = papersFor(by, now).map((step) => {
      const who = now.accused.length > 1 && now.accused.find(({id}) => id === step.accusedId)
      return {value: step.id, label: who ? `${citeStep(step)} (${who.name})` : citeStep(step)}
    })
    return ask.singleChoice(choices, {label: 'docket.amended.step'})
  }

  async function validateTargetSteps(at: DocketStepContext, steps: DocketStep[], day: string): Promise<Problem[]> {
    if (!steps[0]) return problem('overtaken')
    if (day < steps[0].onDay) return problem('beforePaper')
    const needsGovernor = steps.some(({kind}) => kindOf(kind)?.signed === true)
    return needsGovernor && (await findGovernorSubstitute(at)) ? problem('governorConcerned') : []
  }

  /**
   * Builds the heading of an amendment or revocation, which has the same form and addressee as the original document.
   */
  async function buildHeading(at: DocketStepContext, step: DocketStep, verb: string, opinion: string) {
    const document = await loadStepDocument(at, step.id)
    const kind = kindOf(step.kind)
    const form = document?.form ?? (kind && isDocketOrderStep(kind, step) ? 'order' : 'record')
    const noun = form === 'order' ? 'คำสั่ง' : 'หนังสือ'
    return {
      form,
      ...(document?.to && {to: document.to}),
      ...(form === 'order' && {forSigner: opinion}),
      title: `${verb}${noun}`,
      earlier: `${noun}${formatDocketDocumentCitation(step)} เรื่อง ${document?.title ?? thai(`docket.step.${step.kind}`)}`,
    }
  }

  /**
   * Returns the parts of a wording that name the officials affected by these steps' orders, and the power to change
   * such an order. The parts are empty if no order is about one official.
   */
  function describeOrderedOfficials(at: DocketStepContext, by: 'amended' | 'revoked', steps: DocketStep[]) {
    const orders = steps
      .flatMap((step) => (step.kind === 'amended' ? (getStep(at, step.details.paperStepId) ?? []) : step))
      .filter((step) => {
        const kind = kindOf(step.kind)
        return step.kind === 'penalty-ordered' || (kind?.signed && isDocketOrderStep(kind, step))
      })
    const officials = at.accused.filter(({id}) => orders.some(({accusedId}) => accusedId === id))
    if (officials.length === 0) return {name: by, affecting: '', power: '', facts: null}
    return {
      name: `${by}.personal`,
      affecting: ' ซึ่งมีผลต่อ {ผู้รับคำสั่ง}',
      power: `อาศัยอำนาจตามความใน ${markPlaceForOffice('มาตราและกฎหมายที่ให้อำนาจ')} `,
      facts: {ผู้รับคำสั่ง: joinThaiNames(officials.map(formatNamePositionAndAgency))},
    }
  }

  const shared = {
    area: 'docket',
    about: 'docket',
    by: 'edit',
    signed: 'past-governor',
    amends: true,
    handed: true,
    isOrder: true,
    letter: 'optional',
    words: 'required',
    own: ['words'],
  } as const

  const amended = defineStepKind({
    ...shared,
    kind: 'amended',
    when: (now) => markStepAsOptionalIf(papersFor('amended', now).length),
    asks: (at) => ({step: whichPaper('amended', at), was: ask.text(1000), reads: ask.text(1000)}),
    async details(at, {step, was, reads}, refuse) {
      const document = await loadStepDocument(at, step)
      const isThere = collectDocumentTexts(document).some((each) => each.includes(cleanText(was)))
      if (document && !isThere) refuse('was', 'docket.problem.notInPaper')
      if (was === reads) refuse('reads', 'docket.problem.sameWords')
      return {paperStepId: step, outlives: changesPersonnelFile(getStep(at, step))}
    },
    problems: (at, {details, onDay}) => validateTargetSteps(at, [getStep(at, details.paperStepId)], onDay),
    async paper(at, {words: reason}, {step, was, reads}) {
      const opinion = `${reason} เห็นควรแก้ไขข้อความ จาก "${was}" เป็น "${reads}"`
      const {earlier, ...head} = await buildHeading(at, getStep(at, step), 'แก้ไข', opinion)
      const {name, affecting, power, facts} = describeOrderedOfficials(at, 'amended', [getStep(at, step)])
      return {
        ...head,
        ...buildStepDocumentBody(at, name, {
          shipped: `
          ตาม{เอกสารเดิม}${affecting} นั้น
          {เหตุผล}
          ${power}จึงแก้ไขข้อความ จาก "{ข้อความเดิม}" เป็น "{ข้อความใหม่}"
          นอกนั้นให้เป็นไปตามเดิม`,
          required: {เอกสารเดิม: earlier, ...facts, เหตุผล: linesToBlocks(reason), ข้อความเดิม: was, ข้อความใหม่: reads},
        }),
      }
    },
  })

  const revoked = defineStepKind({
    ...shared,
    kind: 'revoked',
    when: (now) => markStepAsOptionalIf(papersFor('revoked', now).length),
    asks: (at) => ({step: whichPaper('revoked', at)}),
    details(at, {step}) {
      const falling = listStepsWithDependents(kindOf, at, [step])
      return {stepIds: pluckIds(falling), outlives: falling.some(changesPersonnelFile)}
    },
    async problems(at, {details: {stepIds}, onDay}) {
      const falling = listStepsWithDependents(kindOf, at, stepIds.slice(0, 1))
      if (falling.some((step) => step.kind === 'sent-on' && step.details.route === 'service'))
        return problem('withCentre')
      return pluckIds(falling).join() === stepIds.join()
        ? validateTargetSteps(at, falling, onDay)
        : problem('overtaken')
    },
    says: (at, {details}, answers) => [
      ...answers,
      ...details.stepIds.slice(1).map((id) => ({label: 'docket.revoked.also', value: citeStep(getStep(at, id))})),
    ],
    async paper(at, {details: {stepIds}, words: reason}) {
      const {earlier, ...head} = await buildHeading(
        at,
        getStep(at, stepIds[0]),
        'เพิกถอน',
        `${reason} เห็นควรเพิกถอนคำสั่งดังกล่าว`,
      )
      const falling = stepIds.map((id) => getStep(at, id))
      const {name, affecting, power, facts} = describeOrderedOfficials(at, 'revoked', falling)
      return {
        ...head,
        ...buildStepDocumentBody(at, name, {
          shipped: `
          ตาม{เอกสารเดิม}${affecting} นั้น
          {เหตุผล}
          ${power}จึงเพิกถอนการดำเนินการดังต่อไปนี้
          {รายการที่เพิกถอน}
          ทั้งนี้ ให้มีผล{วันที่มีผล}`,
          required: {
            เอกสารเดิม: earlier,
            ...facts,
            เหตุผล: linesToBlocks(reason),
            รายการที่เพิกถอน: falling.map((step, place) => textBlock(`${place + 1}. ${citeStep(step)}`)),
            วันที่มีผล: 'ตั้งแต่วันที่ได้ดำเนินการนั้น',
          },
        }),
      }
    },
    async done(tx, at, {details, words: reason}) {
      const falling = details.stepIds.map((id) => getStep(at, id))
      return markStepsWithdrawnOrRevoked(tx, at.deps, kindOf, at, falling, {state: 'revoked', reason: reason ?? ''})
    },
  })
  return [amended, revoked]
}
