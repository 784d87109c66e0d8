// A case that is entered through its real forms, with each signed step recorded from paper.

import type {ExecutionContext} from 'ava'
import type {StepName} from '#modules/integrity/docket/details.ts'
import type {Entry} from '#modules/integrity/docket/docket.actions.ts'
import {newStepPath} from '#modules/integrity/docket/docket.ts'
import {kindOf} from '#modules/integrity/kinds.ts'
import type {Day} from '#thai'
import {formAt} from '../../duties/linked-form.ts'
import {scan, signer} from '../moving-in/case.ts'
import {awaitsComparison, compared} from '../personnel/comparison.ts'
import {act, reprimand, ruling} from '../services/decided.ts'
import {prefilled} from './docket-corrections.ts'
import {charge, inquiryOffice, report} from './inquiries.ts'
import {storyAnswers} from './step-stories.ts'

/** A step type with its form values. The value `*` selects every option, and `?` the first option. */
export type CaseStep = [StepName, Record<string, string>?]

export const committee = {chair: 'ประธาน เที่ยงธรรม', members: 'นิติ รู้กฎ', secretary: 'เลขา จดครบ'}
export const screening: CaseStep = ['screened', {marks: '*', end: 'ours'}]
export const meeting: CaseStep = ['meeting', {place: 'ห้อง 3', present: '*'}]
export const confession: CaseStep = ['manifest', {ground: 'confession', proof: 'หนังสือ'}]
export const objection: CaseStep = ['objection', {member: '?', ground: 'quarrel'}]
export const quashing: CaseStep = ['appeal-decided', {...ruling, outcome: 'quashed-procedure'}]
export const seriousReport: CaseStep = [
  'inquiry-reported',
  {...report, guilt1: 'serious', section1: charge.section, penalty1: 'ไล่ออก'},
]
export const minorGrounds: CaseStep[] = [screening, ['grounds-decided', {grounds: 'minor', corruption: ''}]]
export const seriousGrounds: CaseStep[] = [screening, ['grounds-decided', {grounds: 'serious'}]]
export const appointment: CaseStep[] = [
  ['inquiry-ordered', committee],
  ['chair-informed'],
  ['order-served', {way: 'hand'}],
]
export const hearing = (section = charge.section): CaseStep[] => [
  meeting,
  meeting,
  ['charged', {...charge, section}],
  ['charge-served', {way: 'hand'}],
  ['heard', {answer: 'denies'}],
  meeting,
]
export const dismissal: CaseStep[] = [
  ['sent-to-committee', {decidedOutside: 'yes'}],
  ['resolved', {guilt: 'serious', penalty: 'ไล่ออก'}],
  ['penalty-ordered', act],
]
export const reprimanded: CaseStep[] = [...minorGrounds, confession, ['penalty-ordered', reprimand]]

/**
 * Creates a case that was received on 1 October 2026, and records `steps` from paper. Steps are dated 2 November 2026,
 * unless a date is given.
 */
export async function paperCase(t: ExecutionContext, steps: CaseStep[], entry: Partial<Entry> = {}) {
  const office = await inquiryOffice(t)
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
    const shared = {onDay, letter: `${++number}/${Number(onDay.slice(0, 4)) + 543}`, words: 'ตามเอกสาร', signer}
    const fields = {...(await prefilled(owner, path)), ...shared, ...(await storyAnswers(owner, path, answers))}
    const file = {...scan, field: kindOf(kind)?.signed ? 'scans' : 'files'}
    if (!href) return owner.upload(path, fields, file)
    const shown = Object.entries(fields).filter(([name]) => name in form.json().form.fields)
    return formAt(t, owner, path).send(Object.fromEntries(shown), file)
  }

  /** Records steps in order. The first step begins at the page `firstHref`, if there is one. */
  async function record(some: CaseStep[], onDay?: Day, firstHref?: string): Promise<void> {
    for (const [index, step] of some.entries()) {
      const answer = await submit(step, onDay, index === 0 ? firstHref : undefined)
      // A second person must verify the document only if the case concerns a colleague or an oversight officer.
      if (awaitsComparison(answer)) await compared(office.governor, answer)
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
