// An offence so manifest (ความผิดที่ปรากฏชัดแจ้ง) that it needs no inquiry (DP-23).

import {deadlines} from '#modules/compliance'
import {lines} from '#services/approvals'
import {addDays, daysBetween} from '#thai'
import {act} from '../acts.ts'
import {stateOf} from '../docket/standing.ts'
import {powerProblems} from '../power/post.ts'
import * as ask from '../step/ask.ts'
import {facts, longDay, thai, withPost} from '../step/paper.ts'
import {stepKind} from '../step/step.ts'
import {findingOf, isSerious, leftOn} from './basis.ts'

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
    }) as {
      ground: ask.Ask<'absence' | 'sentence' | 'confession'>
      absentFrom: ask.Ask<string | null | undefined>
      neverBack: ask.Ask<boolean | undefined>
      proof: ask.Ask<string>
    },
  async details(at, {ground, absentFrom, neverBack}, refuse) {
    if (ground !== 'absence') return {ground}
    if (!neverBack) refuse('neverBack', 'branch.problem.cameBack')
    if (!absentFrom) refuse('absentFrom', 'branch.problem.absentFrom')
    if (!absentFrom) return {ground}
    const days = (await deadlines(at.deps, at.db, {}, {absenceDays})).number('absenceDays', absentFrom)
    // the first day of absence counts, and so do the holidays within
    const day = addDays(absentFrom, days)
    const left = leftOn(at)
    if (at.today < day || (left !== null && left <= day)) refuse('absentFrom', 'branch.problem.tooShort', {days, day})
    return {ground, absentFrom}
  },
  problems: async ({who}) => powerProblems(who, 'ground'),
  says: (_at, {details}, answers) =>
    answers.filter(({label}) => details.absentFrom || !/\.(absentFrom|neverBack)$/.test(label)),
  paper(at, {details: {ground, absentFrom}, words: text}, {proof}) {
    const left = leftOn(at)
    const until = left === null ? at.today : addDays(left, -1)
    const then = isSerious(at) ? 'ส่งเรื่องให้ อ.ก.พ. พิจารณาตามมาตรา 97' : 'พิจารณาโทษตามมาตรา 96'
    return {
      form: 'memo',
      title: 'การดำเนินการทางวินัยกรณีความผิดที่ปรากฏชัดแจ้ง',
      to: 'ผู้ว่าราชการจังหวัด',
      opening: `ตามที่กรณีมีมูลว่า ${at.who && withPost(at.who)} กระทำผิดวินัย เรื่อง ${at.docket.title} นั้น`,
      blocks: [
        ...lines(text),
        facts({
          กรณี: thai(`branch.ground.${ground}`),
          ละทิ้งหน้าที่:
            absentFrom &&
            `ตั้งแต่วันที่ ${longDay(absentFrom)} ถึงวันที่ ${longDay(until)} รวม ${daysBetween(absentFrom, until) + 1} วัน`,
          หลักฐาน: proof,
        }),
      ],
      closing: `จึงเรียนมาเพื่อโปรดพิจารณา หากเห็นชอบ โปรดสั่งการให้ดำเนินการทางวินัยโดยไม่ต้องสอบสวนตามมาตรา 95 วรรคสอง และ${then} แห่ง${act}`,
    }
  },
})
