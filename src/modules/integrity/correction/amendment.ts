// The steps that amend or revoke a signed document. The original and the new document both remain in the docket.
import {idsOf, type Problem} from '#lib'
import {lines, text} from '#services/approvals'
import {cleanText} from '#thai'
import {stepById} from '../docket/docket.store.ts'
import type {Step} from '../docket/dossier.ts'
import {unnamedProblems} from '../inquiry/unnamed.ts'
import {citedAs} from '../penalty/filing.ts'
import {pastGovernor} from '../power/commander.ts'
import * as ask from '../step/ask.ts'
import {changesFile, isOrder} from '../step/order-number.ts'
import {thai} from '../step/paper.ts'
import {
  type At,
  type Now,
  possible,
  readStepDocument,
  type StepDocument,
  type StepKind,
  stepKind,
} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'

// Imported lazily to avoid a cycle: both modules need the list of step types, which includes the two defined here.
const corrections = () => import('./correction.ts')
const actions = () => import('./correction.actions.ts')

const cited = (step: Step) => `${thai(`docket.step.${step.kind}`)} ${citedAs(step)}`
const stepIn = ({steps}: Now, id: string | undefined) => steps.find((step) => step.id === id) as Step
const problem = (key: string): Problem[] => [{field: 'step', message: {key: `docket.problem.${key}`}}]

/** Loads a step's stored document. Returns null for a step that was recorded from paper. */
const documentOf = async ({db}: At, id: string): Promise<StepDocument | null> => {
  const paper = (await stepById(db, id))?.paper
  return paper ? readStepDocument(paper) : null
}

const textsIn = (part: unknown): string[] =>
  typeof part === 'object' ? Object.values(part ?? {}).flatMap(textsIn) : [cleanText(String(part))]

/**
 * Whether a step of type `kind` can be the target of the amending or revoking step `by`. A wrong amendment must be
 * revoked instead of amended.
 */
export const mayAmend = (by: string, kind: StepKind | undefined): boolean =>
  Boolean(kind?.signed) && kind?.kind !== 'revoked' && kind?.kind !== by

export function amendingKinds(kindOf: (name: string) => StepKind | undefined): StepKind[] {
  const papersFor = (by: string, {steps}: Now) => steps.filter(({kind}) => mayAmend(by, kindOf(kind)))

  function whichPaper(by: string, now: Now) {
    const choices = papersFor(by, now).map((step) => {
      const who = now.accused.length > 1 && now.accused.find(({id}) => id === step.accusedId)
      return {value: step.id, label: who ? `${cited(step)} (${who.name})` : cited(step)}
    })
    return ask.one(choices, {label: 'docket.amended.step'})
  }

  async function problemsOf(at: At, steps: Step[], day: string): Promise<Problem[]> {
    if (!steps[0]) return problem('overtaken')
    if (day < steps[0].onDay) return problem('beforePaper')
    const needsGovernor = steps.some(({kind}) => kindOf(kind)?.signed === true)
    return needsGovernor && (await pastGovernor(at)) ? problem('governorConcerned') : []
  }

  /**
   * Builds the heading of an amendment or revocation, which has the same form and addressee as the original document.
   */
  async function headOf(at: At, step: Step, verb: string, opinion: string) {
    const document = await documentOf(at, step.id)
    const kind = kindOf(step.kind)
    const form = document?.form ?? (kind && isOrder(kind, step) ? 'order' : 'record')
    const noun = form === 'order' ? 'คำสั่ง' : 'หนังสือ'
    return {
      form,
      ...(document?.to && {to: document.to}),
      ...(form === 'order' && {forSigner: opinion}),
      title: `${verb}${noun}`,
      earlier: `${noun}${citedAs(step)} เรื่อง ${document?.title ?? thai(`docket.step.${step.kind}`)}`,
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

  const amended = stepKind({
    ...shared,
    kind: 'amended',
    when: (now) => possible(papersFor('amended', now).length),
    asks: (at) => ({step: whichPaper('amended', at), was: ask.text(1000), reads: ask.text(1000)}),
    async details(at, {step, was, reads}, refuse) {
      const document = await documentOf(at, step)
      const isThere = textsIn({...document, forSigner: null, wording: null, urgency: null}).some((each) =>
        each.includes(cleanText(was)),
      )
      if (document && !isThere) refuse('was', 'docket.problem.notInPaper')
      if (was === reads) refuse('reads', 'docket.problem.sameWords')
      for (const {field, message} of unnamedProblems(at, {reads}, true)) refuse(field, message.key, message.values)
      return {paperStepId: step, outlives: changesFile(stepIn(at, step))}
    },
    problems: (at, {details, onDay}) => problemsOf(at, [stepIn(at, details.paperStepId)], onDay),
    async paper(at, {words: reason}, {step, was, reads}) {
      const opinion = `${reason} เห็นควรแก้ไขข้อความ จาก "${was}" เป็น "${reads}"`
      const {earlier, ...head} = await headOf(at, stepIn(at, step), 'แก้ไข', opinion)
      return {
        ...head,
        ...stepBody(at, 'amended', {
          shipped: `
          ตาม{เอกสารเดิม} นั้น
          {เหตุผล}
          จึงแก้ไขข้อความ จาก "{ข้อความเดิม}" เป็น "{ข้อความใหม่}"
          นอกนั้นให้เป็นไปตามเดิม`,
          required: {เอกสารเดิม: earlier, เหตุผล: lines(reason), ข้อความเดิม: was, ข้อความใหม่: reads},
        }),
      }
    },
  })

  const revoked = stepKind({
    ...shared,
    kind: 'revoked',
    when: (now) => possible(papersFor('revoked', now).length),
    asks: (at) => ({step: whichPaper('revoked', at)}),
    async details(at, {step}) {
      const falling = (await corrections()).withDependents(at, [step])
      return {stepIds: idsOf(falling), outlives: falling.some(changesFile)}
    },
    async problems(at, {details: {stepIds}, onDay}) {
      const falling = (await corrections()).withDependents(at, stepIds.slice(0, 1))
      if (falling.some((step) => step.kind === 'sent-on' && step.details.route === 'service'))
        return problem('withCentre')
      return idsOf(falling).join() === stepIds.join() ? problemsOf(at, falling, onDay) : problem('overtaken')
    },
    says: (at, {details}, answers) => [
      ...answers,
      ...details.stepIds.slice(1).map((id) => ({label: 'docket.revoked.also', value: cited(stepIn(at, id))})),
    ],
    async paper(at, {details: {stepIds}, words: reason}) {
      const {earlier, ...head} = await headOf(at, stepIn(at, stepIds[0]), 'เพิกถอน', `${reason} เห็นควรเพิกถอนคำสั่งดังกล่าว`)
      return {
        ...head,
        ...stepBody(at, 'revoked', {
          shipped: `
          ตาม{เอกสารเดิม} นั้น
          {เหตุผล}
          จึงเพิกถอนการดำเนินการดังต่อไปนี้
          {รายการที่เพิกถอน}
          ทั้งนี้ ให้มีผล{วันที่มีผล}`,
          required: {
            เอกสารเดิม: earlier,
            เหตุผล: lines(reason),
            รายการที่เพิกถอน: stepIds.map((id, place) => text(`${place + 1}. ${cited(stepIn(at, id))}`)),
            วันที่มีผล: 'ตั้งแต่วันที่ได้ดำเนินการนั้น',
          },
        }),
      }
    },
    async done(tx, at, {details, words: reason}) {
      const falling = details.stepIds.map((id) => stepIn(at, id))
      return (await actions()).takeOut(tx, at.deps, at, falling, {state: 'revoked', reason: reason ?? ''})
    },
  })
  return [amended, revoked]
}
