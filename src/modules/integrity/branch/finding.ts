// Docket steps for the two cases in which a penalty needs no inquiry. One is a manifest offence. The other is a finding
// by an anti-corruption commission, ป.ป.ช. (NACC) or ป.ป.ท. (PACC). Such a finding replaces screening and inquiry
// (NC-02, NC-05, PC-01), and can be sent back to the commission for review.

import {loadRuleDeadlines} from '#modules/compliance'
import {linesToBlocks} from '#services/approvals'
import {addDays, daysBetween, formatDay} from '#thai'
import {antiCorruptionAct, civilServiceAct} from '../acts.ts'
import {isFinalDocketState} from '../docket/docket.ts'
import type {DocketStep} from '../docket/dossier.ts'
import {alertCaseEndedWithoutSignature} from '../docket/oversight.ts'
import {deriveProceedingsState, findLastStep, isAwaitingScreening, isUndecidedCase} from '../docket/state.ts'
import {loadDisciplineLaw} from '../law.ts'
import {validateGovernorAuthority} from '../power/post.ts'
import {findDisciplinaryAuthority, isOutsideGovernorAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {
  buildStepLabelledValuesBlock,
  formatDocketDocumentDate,
  formatNamePositionAndAgency,
  thai,
} from '../step/paper.ts'
import {type DocketSnapshot, defineStepKind, markStepAsOptionalIf, markStepAsRequiredIf} from '../step/step.ts'
import {buildStepDocumentBody} from '../step/step-wording.ts'
import {
  findAccusedLeavingDate,
  findAntiCorruptionFinding,
  isAwaitingAntiCorruptionReview,
  isSeriousOffence,
} from './basis.ts'

const isFromAntiCorruptionBody = ({docket}: DocketSnapshot) => docket.channel === 'nacc' || docket.channel === 'pacc'
const latestFindingStep = (now: DocketSnapshot) =>
  findLastStep(now, 'finding-received', 'review-asked', 'review-answered')

export const antiCorruptionFindingReceivedStep = defineStepKind({
  kind: 'finding-received',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  when(now) {
    const state = deriveProceedingsState(now)
    if (now.docket.kind !== 'complaint' || !now.who || isOutsideGovernorAuthority(now.who)) return false
    if (isAwaitingScreening(state))
      return isFromAntiCorruptionBody(now) && findDisciplinaryAuthority(now.who).holder ? 'next' : 'possible'
    if (state === 'handed-over')
      return markStepAsOptionalIf(findLastStep(now, 'sent-on')?.details.route === 'anti-corruption')
    // A second finding is allowed after a review was requested, because the review may produce a new finding.
    return markStepAsOptionalIf(
      isUndecidedCase(state) && (!findAntiCorruptionFinding(now) || latestFindingStep(now)?.kind === 'review-asked'),
    )
  },
  letter: 'required',
  words: 'required',
  files: 'optional',
  own: ['onDay', 'letter', 'words'],
  asks(at) {
    const cameWith = isFromAntiCorruptionBody(at) && isAwaitingScreening(deriveProceedingsState(at))
    const {channel, receivedOn, letter} = at.docket
    return {
      onDay: ask.dateQuestion({first: formatDay(cameWith ? receivedOn : at.today, 'th', 'numeric')}),
      letter: ask.text(120, {width: 'medium', first: (cameWith && letter) || ''}),
      finder: ask.singleChoice(ask.translatedChoices('branch.finder', ['nacc', 'nacc-unusual-wealth', 'pacc']), {
        first: isFromAntiCorruptionBody(at) ? channel : '',
      }),
      offence: ask.singleChoice(ask.translatedChoices('branch.offence', ['corruption', 'serious', 'minor'])),
      section: ask.optionalText(120, {width: 'medium'}),
    }
  },
  details(_at, {finder, offence, section}, refuse) {
    if (finder === 'nacc-unusual-wealth' && offence === 'minor') refuse('offence', 'branch.problem.wealthIsSerious')
    return {finder, serious: offence !== 'minor', corruption: offence === 'corruption', section}
  },
  problems: async ({who}) => validateGovernorAuthority(who, 'finder'),
})

const antiCorruptionBodies = {
  nacc: {
    name: 'คณะกรรมการ ป.ป.ช.',
    law: `มาตรา 99 แห่ง${antiCorruptionAct}`,
  },
  pacc: {name: 'คณะกรรมการ ป.ป.ท.', law: 'พระราชบัญญัติมาตรการของฝ่ายบริหารในการป้องกันและปราบปรามการทุจริต พ.ศ. 2551'},
}

export const findingReviewRequestedStep = defineStepKind({
  kind: 'review-asked',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  signed: true,
  when: (now) =>
    markStepAsOptionalIf(
      deriveProceedingsState(now) === 'report' &&
        latestFindingStep(now)?.kind === 'finding-received' &&
        !findLastStep(now, 'review-asked') &&
        findAntiCorruptionFinding(now)?.details.finder !== 'nacc-unusual-wealth',
    ),
  letter: 'optional',
  words: 'required',
  files: 'optional',
  own: ['words'],
  details: () => ({}),
  async problems(at) {
    const {onDay} = findAntiCorruptionFinding(at) as DocketStep
    const days = (await loadDisciplineLaw(at))('askReviewDays', onDay)
    if (at.today <= addDays(onDay, days)) return []
    return [{field: 'words', message: {key: 'branch.problem.reviewLate', values: {days, day: addDays(onDay, days)}}}]
  },
  paper(at, {words: text}) {
    const {details, letter, onDay} = findAntiCorruptionFinding(at) as DocketStep<'finding-received'>
    const {name, law} = antiCorruptionBodies[details.finder === 'pacc' ? 'pacc' : 'nacc']
    return {
      form: 'letter',
      title: 'ขอให้พิจารณาทบทวนมติชี้มูลความผิดทางวินัย',
      to: `เลขาธิการ${name}`,
      ...(letter && {refers: `หนังสือแจ้งมติ ที่ ${letter}`}),
      ...buildStepDocumentBody(at, 'review-asked', {
        shipped: `
          ตามที่{ผู้ชี้มูล} มีมติชี้มูลความผิด {ผู้ถูกกล่าวหา} ซึ่งจังหวัดได้รับแจ้งเมื่อวันที่ {วันที่ได้รับแจ้ง} นั้น
          # พยานหลักฐานใหม่
          {พยานหลักฐานใหม่}
          จึงเรียนมาเพื่อโปรดเสนอ{ผู้ชี้มูล} พิจารณาทบทวนมติตาม{ข้อกฎหมาย}`,
        required: {
          ผู้ชี้มูล: name,
          ผู้ถูกกล่าวหา: at.who ? formatNamePositionAndAgency(at.who) : '',
          วันที่ได้รับแจ้ง: formatDocketDocumentDate(onDay),
          พยานหลักฐานใหม่: linesToBlocks(text),
        },
        optional: {ข้อกฎหมาย: law},
      }),
    }
  },
})

export const findingReviewAnsweredStep = defineStepKind({
  kind: 'review-answered',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  when: (now) =>
    markStepAsRequiredIf(isAwaitingAntiCorruptionReview(now) && !isFinalDocketState(deriveProceedingsState(now))),
  letter: 'required',
  words: 'optional',
  files: 'optional',
  own: ['onDay'],
  earliest: (now) => findLastStep(now, 'review-asked')?.onDay,
  asks: () => ({answer: ask.singleChoice(ask.translatedChoices('branch.answer', ['stands', 'withdrawn']))}),
  details: (_at, {answer}) => ({stands: answer === 'stands'}),
  async done(tx, at, step) {
    if (!step.details.stands) await alertCaseEndedWithoutSignature(tx, at, step)
  },
})

/**
 * The rule parameter for how many days of absence make a manifest offence (ความผิดที่ปรากฏชัดแจ้ง), which needs no
 * inquiry (DP-23).
 */
const absenceDays = {rule: 'civil-service/absence-over-15-days', name: 'days'}

export const manifestOffenceStep = defineStepKind({
  kind: 'manifest',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  signed: true,
  handed: ['matter'],
  when(now) {
    const state = deriveProceedingsState(now)
    if (!['minor', 'serious', 'anew'].includes(state) || findAntiCorruptionFinding(now)) return false
    return state === 'serious' && now.docket.category === 'absence' ? 'next' : 'possible'
  },
  letter: 'optional',
  words: 'required',
  files: 'optional',
  own: ['words'],
  asks: (at) =>
    ({
      ground: ask.singleChoice(
        ask.translatedChoices(
          'branch.ground',
          isSeriousOffence(at) ? ['absence', 'sentence', 'confession'] : ['confession'],
        ),
      ),
      ...(isSeriousOffence(at) && {
        absentFrom: ask.optionalDateQuestion({help: 'branch.manifest.absentFromHelp'}),
        neverBack: ask.checkboxQuestion(),
      }),
      proof: ask.text(240, {help: 'branch.manifest.proofHelp'}),
      matter: ask.optionalText(2000, {label: 'docket.field.matter', help: 'docket.help.manifestMatter'}),
    }) as {
      ground: ask.StepQuestion<'absence' | 'sentence' | 'confession'>
      absentFrom: ask.StepQuestion<string | null | undefined>
      neverBack: ask.StepQuestion<boolean | undefined>
      proof: ask.StepQuestion<string>
      matter: ask.StepQuestion<string | null>
    },
  async details(at, {ground, absentFrom, neverBack, matter}, refuse) {
    const stated = {ground, ...(matter && {matter})}
    if (ground !== 'absence') return stated
    if (!neverBack) refuse('neverBack', 'branch.problem.cameBack')
    if (!absentFrom) refuse('absentFrom', 'branch.problem.absentFrom')
    if (!absentFrom) return stated
    const days = (await loadRuleDeadlines(at.deps, at.db, {}, {absenceDays})).number('absenceDays', absentFrom)
    // Find the first date on which the absence exceeds the limit of `days` days. The first day of absence counts, and
    // so do holidays.
    const day = addDays(absentFrom, days)
    const left = findAccusedLeavingDate(at)
    if (at.today < day || (left !== null && left <= day)) refuse('absentFrom', 'branch.problem.tooShort', {days, day})
    return {...stated, absentFrom}
  },
  problems: async ({who}) => validateGovernorAuthority(who, 'ground'),
  says: (_at, {details}, answers) =>
    answers.filter(({label}) => details.absentFrom || !/\.(absentFrom|neverBack)$/.test(label)),
  paper(at, {details: {ground, absentFrom, matter}, words: text}, {proof}) {
    const left = findAccusedLeavingDate(at)
    const until = left === null ? at.today : addDays(left, -1)
    const then = isSeriousOffence(at) ? 'ส่งเรื่องให้ อ.ก.พ. พิจารณาตามมาตรา 97' : 'พิจารณาโทษตามมาตรา 96'
    return {
      form: 'memo',
      title: 'การดำเนินการทางวินัยกรณีความผิดที่ปรากฏชัดแจ้ง',
      to: 'ผู้ว่าราชการจังหวัด',
      ...buildStepDocumentBody(at, 'manifest', {
        shipped: `
          ตามที่กรณีมีมูลว่า {ผู้ถูกกล่าวหา} กระทำผิดวินัย เรื่อง {เรื่องที่ร้องเรียน} นั้น
          {เหตุผล}
          {กรณีและหลักฐาน}
          จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการให้ดำเนินการทางวินัยโดยไม่ต้องสอบสวนตามมาตรา 95 วรรคสอง และ{ขั้นตอนต่อไป} แห่ง${civilServiceAct}`,
        required: {
          ผู้ถูกกล่าวหา: at.who ? formatNamePositionAndAgency(at.who) : '',
          เหตุผล: linesToBlocks(text),
          กรณีและหลักฐาน: [
            buildStepLabelledValuesBlock({
              กรณี: thai(`branch.ground.${ground}`),
              ละทิ้งหน้าที่:
                absentFrom &&
                `ตั้งแต่วันที่ ${formatDocketDocumentDate(absentFrom)} ถึงวันที่ ${formatDocketDocumentDate(until)} รวม ${daysBetween(absentFrom, until) + 1} วัน`,
              หลักฐาน: proof,
            }),
          ],
          ขั้นตอนต่อไป: then,
        },
        optional: {เรื่องที่ร้องเรียน: matter ?? at.docket.title},
      }),
    }
  },
})
