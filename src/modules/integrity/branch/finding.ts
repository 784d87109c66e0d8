// A finding of ป.ป.ช. or ป.ป.ท. stands for screening and inquiry (NC-02, NC-05, PC-01). It can be sent back for review.

import {heading, lines} from '#services/approvals'
import {addDays, formatDay} from '#thai'
import {corruptionAct} from '../acts.ts'
import {isEnd} from '../docket/docket.ts'
import type {Step} from '../docket/dossier.ts'
import {alertEnding} from '../docket/oversight.ts'
import {isUndecided, isUnscreened, last, stateOf} from '../docket/standing.ts'
import {lawOf} from '../law.ts'
import {powerProblems} from '../power/post.ts'
import {isOutside, powerOver} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {longDay, withPost} from '../step/paper.ts'
import {type Now, next, possible, stepKind} from '../step/step.ts'
import {awaitsReview, findingOf} from './basis.ts'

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
    // a review may end in another finding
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
      opening: `ตามที่${name} มีมติชี้มูลความผิด ${at.who && withPost(at.who)} ซึ่งจังหวัดได้รับแจ้งเมื่อวันที่ ${longDay(onDay)} นั้น`,
      blocks: [heading('พยานหลักฐานใหม่'), ...lines(text)],
      closing: `จึงเรียนมาเพื่อโปรดเสนอ${name} พิจารณาทบทวนมติตาม${law}`,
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
