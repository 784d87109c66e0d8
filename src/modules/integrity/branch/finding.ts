// The two routes to a penalty without an inquiry: an anti-corruption body's finding, and a manifest offence. A finding
// of ป.ป.ช. (NACC) or ป.ป.ท. (PACC) replaces screening and inquiry (NC-02, NC-05, PC-01), and can be sent back for
// review.

import {deadlines} from '#modules/compliance'
import {lines} from '#services/approvals'
import {addDays, daysBetween, formatDay} from '#thai'
import {act, corruptionAct} from '../acts.ts'
import {isEnd} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {alertEnding} from '../docket/oversight.ts'
import {isUndecided, isUnscreened, last, stateOf} from '../docket/standing.ts'
import {unnamedProblems} from '../inquiry/unnamed.ts'
import {lawOf} from '../law.ts'
import {powerProblems} from '../power/post.ts'
import {isOutside, powerOver} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {type Now, next, possible, stepKind} from '../step/step.ts'
import {stepBody} from '../step/step-wording.ts'
import {awaitsReview, findingOf, isSerious, leftOn} from './basis.ts'

const isFromFinder = ({docket}: Now) => docket.channel === 'nacc' || docket.channel === 'pacc'
const latest = (now: Now) => last(now, 'finding-received', 'review-asked', 'review-answered')

export const findingReceived = stepKind({
  kind: 'finding-received',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  when(now) {
    const state = stateOf(now)
    if (now.docket.kind !== 'complaint' || !now.who || isOutside(now.who)) return false
    if (isUnscreened(state)) return isFromFinder(now) && powerOver(now.who).holder ? 'next' : 'possible'
    if (state === 'handed-over') return possible(last(now, 'sent-on')?.details.route === 'anti-corruption')
    // A second finding is allowed after a review was requested, because the review may produce a new finding.
    return possible(isUndecided(state) && (!findingOf(now) || latest(now)?.kind === 'review-asked'))
  },
  letter: 'required',
  words: 'required',
  files: 'optional',
  own: ['onDay', 'letter', 'words'],
  asks(at) {
    const cameWith = isFromFinder(at) && isUnscreened(stateOf(at))
    const {channel, receivedOn, letter} = at.docket
    return {
      onDay: ask.day({first: formatDay(cameWith ? receivedOn : at.today, 'th', 'numeric')}),
      letter: ask.text(120, {width: 'medium', first: (cameWith && letter) || ''}),
      finder: ask.one(ask.worded('branch.finder', ['nacc', 'nacc-unusual-wealth', 'pacc']), {
        first: isFromFinder(at) ? channel : '',
      }),
      offence: ask.one(ask.worded('branch.offence', ['corruption', 'serious', 'minor'])),
      section: ask.optionalText(120, {width: 'medium'}),
    }
  },
  details(_at, {finder, offence, section}, refuse) {
    if (finder === 'nacc-unusual-wealth' && offence === 'minor') refuse('offence', 'branch.problem.wealthIsSerious')
    return {finder, serious: offence !== 'minor', corruption: offence === 'corruption', section}
  },
  problems: async ({who}) => powerProblems(who, 'finder'),
})

const bodies = {
  nacc: {
    name: 'คณะกรรมการ ป.ป.ช.',
    law: `มาตรา 99 แห่ง${corruptionAct}`,
  },
  pacc: {name: 'คณะกรรมการ ป.ป.ท.', law: 'พระราชบัญญัติมาตรการของฝ่ายบริหารในการป้องกันและปราบปรามการทุจริต พ.ศ. 2551'},
}

export const reviewAsked = stepKind({
  kind: 'review-asked',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  signed: true,
  when: (now) =>
    possible(
      stateOf(now) === 'report' &&
        latest(now)?.kind === 'finding-received' &&
        !last(now, 'review-asked') &&
        findingOf(now)?.details.finder !== 'nacc-unusual-wealth',
    ),
  letter: 'optional',
  words: 'required',
  files: 'optional',
  own: ['words'],
  details: () => ({}),
  async problems(at) {
    const {onDay} = findingOf(at) as Step
    const days = (await lawOf(at))('askReviewDays', onDay)
    if (at.today <= addDays(onDay, days)) return []
    return [{field: 'words', message: {key: 'branch.problem.reviewLate', values: {days, day: addDays(onDay, days)}}}]
  },
  paper(at, {words: text}) {
    const {details, letter, onDay} = findingOf(at) as Step<'finding-received'>
    const {name, law} = bodies[details.finder === 'pacc' ? 'pacc' : 'nacc']
    return {
      form: 'letter',
      title: 'ขอให้พิจารณาทบทวนมติชี้มูลความผิดทางวินัย',
      to: `เลขาธิการ${name}`,
      ...(letter && {refers: `หนังสือแจ้งมติ ที่ ${letter}`}),
      ...stepBody(at, 'review-asked', {
        shipped: `
          ตามที่{ผู้ชี้มูล} มีมติชี้มูลความผิด {ผู้ถูกกล่าวหา} ซึ่งจังหวัดได้รับแจ้งเมื่อวันที่ {วันที่ได้รับแจ้ง} นั้น
          # พยานหลักฐานใหม่
          {พยานหลักฐานใหม่}
          จึงเรียนมาเพื่อโปรดเสนอ{ผู้ชี้มูล} พิจารณาทบทวนมติตาม{ข้อกฎหมาย}`,
        required: {
          ผู้ชี้มูล: name,
          ผู้ถูกกล่าวหา: at.who ? withPost(at.who) : '',
          วันที่ได้รับแจ้ง: longDay(onDay),
          พยานหลักฐานใหม่: lines(text),
        },
        optional: {ข้อกฎหมาย: law},
      }),
    }
  },
})

export const reviewAnswered = stepKind({
  kind: 'review-answered',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  when: (now) => next(awaitsReview(now) && !isEnd(stateOf(now))),
  letter: 'required',
  words: 'optional',
  files: 'optional',
  own: ['onDay'],
  earliest: (now) => last(now, 'review-asked')?.onDay,
  asks: () => ({answer: ask.one(ask.worded('branch.answer', ['stands', 'withdrawn']))}),
  details: (_at, {answer}) => ({stands: answer === 'stands'}),
  async done(tx, at, step) {
    if (!step.details.stands) await alertEnding(tx, at, step)
  },
})

/**
 * The rule parameter for how many days of absence make a manifest offence (ความผิดที่ปรากฏชัดแจ้ง), which needs no
 * inquiry (DP-23).
 */
const absenceDays = {rule: 'civil-service/absence-over-15-days', name: 'days'}

export const manifest = stepKind({
  kind: 'manifest',
  area: 'branch',
  about: 'accused',
  by: 'edit',
  signed: true,
  when(now) {
    const state = stateOf(now)
    if (!['minor', 'serious', 'anew'].includes(state) || findingOf(now)) return false
    return state === 'serious' && now.docket.category === 'absence' ? 'next' : 'possible'
  },
  letter: 'optional',
  words: 'required',
  files: 'optional',
  own: ['words'],
  asks: (at) =>
    ({
      ground: ask.one(
        ask.worded('branch.ground', isSerious(at) ? ['absence', 'sentence', 'confession'] : ['confession']),
      ),
      ...(isSerious(at) && {
        absentFrom: ask.optionalDay({help: 'branch.manifest.absentFromHelp'}),
        neverBack: ask.flag(),
      }),
      proof: ask.text(240, {help: 'branch.manifest.proofHelp'}),
      matter: ask.optionalText(2000, {label: 'docket.field.matter', help: 'docket.help.manifestMatter'}),
    }) as {
      ground: ask.Ask<'absence' | 'sentence' | 'confession'>
      absentFrom: ask.Ask<string | null | undefined>
      neverBack: ask.Ask<boolean | undefined>
      proof: ask.Ask<string>
      matter: ask.Ask<string | null>
    },
  async details(at, {ground, absentFrom, neverBack, matter}, refuse) {
    for (const {field, message} of unnamedProblems(at, {matter}, true)) refuse(field, message.key, message.values)
    const stated = {ground, ...(matter && {matter})}
    if (ground !== 'absence') return stated
    if (!neverBack) refuse('neverBack', 'branch.problem.cameBack')
    if (!absentFrom) refuse('absentFrom', 'branch.problem.absentFrom')
    if (!absentFrom) return stated
    const days = (await deadlines(at.deps, at.db, {}, {absenceDays})).number('absenceDays', absentFrom)
    // The count includes the first day of absence and any holidays during it.
    const day = addDays(absentFrom, days)
    const left = leftOn(at)
    if (at.today < day || (left !== null && left <= day)) refuse('absentFrom', 'branch.problem.tooShort', {days, day})
    return {...stated, absentFrom}
  },
  problems: async ({who}) => powerProblems(who, 'ground'),
  says: (_at, {details}, answers) =>
    answers.filter(({label}) => details.absentFrom || !/\.(absentFrom|neverBack)$/.test(label)),
  paper(at, {details: {ground, absentFrom, matter}, words: text}, {proof}) {
    const left = leftOn(at)
    const until = left === null ? at.today : addDays(left, -1)
    const then = isSerious(at) ? 'ส่งเรื่องให้ อ.ก.พ. พิจารณาตามมาตรา 97' : 'พิจารณาโทษตามมาตรา 96'
    return {
      form: 'memo',
      title: 'การดำเนินการทางวินัยกรณีความผิดที่ปรากฏชัดแจ้ง',
      to: 'ผู้ว่าราชการจังหวัด',
      ...stepBody(at, 'manifest', {
        shipped: `
          ตามที่กรณีมีมูลว่า {ผู้ถูกกล่าวหา} กระทำผิดวินัย เรื่อง {เรื่องที่ร้องเรียน} นั้น
          {เหตุผล}
          {กรณีและหลักฐาน}
          จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการให้ดำเนินการทางวินัยโดยไม่ต้องสอบสวนตามมาตรา 95 วรรคสอง และ{ขั้นตอนต่อไป} แห่ง${act}`,
        required: {
          ผู้ถูกกล่าวหา: at.who ? withPost(at.who) : '',
          เหตุผล: lines(text),
          กรณีและหลักฐาน: [
            facts({
              กรณี: thai(`branch.ground.${ground}`),
              ละทิ้งหน้าที่:
                absentFrom &&
                `ตั้งแต่วันที่ ${longDay(absentFrom)} ถึงวันที่ ${longDay(until)} รวม ${daysBetween(absentFrom, until) + 1} วัน`,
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
