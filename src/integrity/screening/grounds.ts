// Whether there are grounds (มีมูล) to proceed against somebody, and whether the offence would be serious.
import {lines} from '../../platform/decision/index.ts'
import {last, stateOf} from '../docket/standing.ts'
import * as ask from '../step/ask.ts'
import {facts, thai, withPost} from '../step/paper.ts'
import {stepKind} from '../step/step.ts'

export const groundsDecided = stepKind({
  kind: 'grounds-decided',
  area: 'triage',
  about: 'accused',
  by: 'keep',
  signed: true,
  when: (now) => stateOf(now) === 'investigating' && (last(now, 'fact-finding-reported') ? 'next' : 'possible'),
  letter: 'optional',
  words: 'required',
  own: ['words'],
  asks: ({docket}) => ({
    grounds: ask.one(ask.worded('triage.grounds', ['none', 'minor', 'serious'])),
    corruption: ask.flag({first: docket.category === 'corruption' ? 'yes' : ''}),
  }),
  details(_at, {grounds, corruption}, refuse) {
    if (corruption && grounds === 'minor') refuse('grounds', 'triage.problem.corruptionIsSerious')
    return {grounds, corruption: corruption && grounds === 'serious'}
  },
  paper: ({docket, who}, {details, words}) => ({
    form: 'memo',
    title: 'การพิจารณาว่ากรณีมีมูลที่ควรกล่าวหาว่ากระทำผิดวินัยหรือไม่',
    to: 'ผู้ว่าราชการจังหวัด',
    opening: `ตามที่มีการกล่าวหา ${who && withPost(who)} เรื่อง ${docket.title} นั้น`,
    blocks: [...lines(words), facts({ความเห็น: thai(`triage.grounds.${details.grounds}`)})],
    closing: 'จึงเรียนมาเพื่อโปรดพิจารณาสั่งการตามมาตรา 91 แห่งพระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551',
  }),
})
