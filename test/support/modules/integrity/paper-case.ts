// Builds a disciplinary case through its real forms. Each step that needs a signature is entered as already signed on
// paper.

import type {ExecutionContext} from 'ava'
import type {DocketStepName} from '#modules/integrity/docket/details.ts'
import type {NewDocket} from '#modules/integrity/docket/docket.actions.ts'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {findDocketStepKind} from '#modules/integrity/kinds.ts'
import type {Day} from '#thai'
import {createFormSubmitterForLink} from '../../../sweeps/duties/linked-form.ts'
import {appealRulingInput, offenceInput, reprimandInput} from '../../services/disciplinary-decisions.ts'
import {signedScanUpload, testSignerName} from '../../services/moving-in/case.ts'
import {confirmAsSecondPerson, isAwaitingVerification} from '../personnel/comparison.ts'
import {readPrefilledFields} from './docket-corrections.ts'
import {chargeInput, inquiryReportInput, setUpDisciplinaryInquiryOffice} from './inquiries.ts'
import {resolveWildcardAnswers} from './step-stories.ts'

/** A step type with its form values. The value `*` selects every option, and `?` the first option. */
export type CaseStep = [DocketStepName, Record<string, string>?]

export const inquiryCommitteeInput = {chair: 'ประธาน เที่ยงธรรม', members: 'นิติ รู้กฎ', secretary: 'เลขา จดครบ'}
export const screeningCaseStep: CaseStep = ['screened', {marks: '*', end: 'ours'}]
export const meetingCaseStep: CaseStep = ['meeting', {place: 'ห้อง 3', present: '*'}]
export const confessionCaseStep: CaseStep = ['manifest', {ground: 'confession', proof: 'หนังสือ'}]
export const objectionCaseStep: CaseStep = ['objection', {member: '?', ground: 'quarrel'}]
export const quashingCaseStep: CaseStep = ['appeal-decided', {...appealRulingInput, outcome: 'quashed-procedure'}]
export const seriousOffenceInquiryReportStep: CaseStep = [
  'inquiry-reported',
  {...inquiryReportInput, guilt1: 'serious', section1: chargeInput.section, penalty1: 'ไล่ออก'},
]
export const minorOffenceCaseSteps: CaseStep[] = [
  screeningCaseStep,
  ['grounds-decided', {grounds: 'minor', corruption: ''}],
]
export const seriousGroundsSteps: CaseStep[] = [screeningCaseStep, ['grounds-decided', {grounds: 'serious'}]]
export const inquiryAppointmentSteps: CaseStep[] = [
  ['inquiry-ordered', inquiryCommitteeInput],
  ['chair-informed'],
  ['order-served', {way: 'hand'}],
]
export const buildHearingSteps = (section = chargeInput.section): CaseStep[] => [
  meetingCaseStep,
  meetingCaseStep,
  ['charged', {...chargeInput, section}],
  ['charge-served', {way: 'hand'}],
  ['heard', {answer: 'denies'}],
  meetingCaseStep,
]
export const expulsionCaseSteps: CaseStep[] = [
  ['sent-to-committee', {decidedOutside: 'yes'}],
  ['resolved', {guilt: 'serious', penalty: 'ไล่ออก'}],
  ['penalty-ordered', offenceInput],
]
export const reprimandCaseSteps: CaseStep[] = [
  ...minorOffenceCaseSteps,
  confessionCaseStep,
  ['penalty-ordered', reprimandInput],
]

/**
 * Creates a case that was received on 1 October 2026, and records `steps` from paper. Steps are dated 2 November 2026,
 * unless a date is given.
 */
export async function setUpCaseSignedOnPaper(t: ExecutionContext, steps: CaseStep[], entry: Partial<NewDocket> = {}) {
  const office = await setUpDisciplinaryInquiryOffice(t)
  const docket = await office.docket(entry)
  const owner = office.officer
  let number = 2000

  /** Opens a step's page. For a signed step, follows that page's link to the form for a signature on paper. */
  async function followPaperLink(href: string): Promise<string> {
    const {status, text} = await owner.get(href)
    t.is(status, 200, href)
    const main = text
      .slice(text.indexOf('<main'), text.indexOf('</main'))
      .replaceAll('&#x3D;', '=')
      .replaceAll('&amp;', '&')
    return /href="([^"]*[?&]paper=1)"/.exec(main)?.[1] ?? href
  }

  /** Submits one step. If `href` is given, starts at that page and submits as a browser would. */
  async function submit([kind, answers = {}]: CaseStep, onDay: Day = '2026-11-02', href?: string) {
    const path = href ? await followPaperLink(href) : `${newStepPath(docket.id, kind)}?paper=1`
    const form = await owner.getJson(path)
    if (form.status !== 200) return form
    const shared = {
      onDay,
      letter: `${++number}/${Number(onDay.slice(0, 4)) + 543}`,
      words: 'ตามเอกสาร',
      ...(findDocketStepKind(kind)?.signed && {signer: testSignerName}),
    }
    const fields = {
      ...(await readPrefilledFields(owner, path)),
      ...shared,
      ...(await resolveWildcardAnswers(owner, path, answers)),
    }
    const file = {...signedScanUpload, field: findDocketStepKind(kind)?.signed ? 'scans' : 'files'}
    if (!href) return owner.upload(path, fields, file)
    const shown = Object.entries(fields).filter(([name]) => name in form.json().form.fields)
    return createFormSubmitterForLink(t, owner, path).send(Object.fromEntries(shown), file)
  }

  /**
   * Records the given procedural steps of the case in order. If `firstHref` is given, the first step's form is reached
   * from that page.
   */
  async function record(some: CaseStep[], onDay?: Day, firstHref?: string): Promise<void> {
    for (const [index, step] of some.entries()) {
      const answer = await submit(step, onDay, index === 0 ? firstHref : undefined)
      // A second person must verify the document only if the case concerns a colleague or an oversight officer.
      if (isAwaitingVerification(answer)) await confirmAsSecondPerson(office.governor, answer)
      const {status, text} = answer
      t.is(
        status,
        303,
        `${step[0]}: ${text
          .slice(text.indexOf('<main'))
          .replace(/(<[^>]*>|\s)+/g, ' ')
          .slice(0, 600)}`,
      )
    }
  }
  await record(steps)
  return {...office, ...docket, owner, submit, record}
}
