import test from 'ava'
import {briefingSections} from '#services/briefing/briefing.ts'
import {serve, testDeps} from '../../support/app.ts'
import {renderWordPages, testIfLibreOfficeInstalled} from '../../support/formats/word.ts'
import {createTestPerson} from '../../support/people.ts'
import {buildBriefingContribution, fullBriefingContributions} from '../../support/services/briefing.ts'

testIfLibreOfficeInstalled(test)(
  'the briefing’s Word file fits on one page, however many items there are',
  async (t) => {
    const deps = await testDeps(t)
    const {cookie} = await createTestPerson(deps, {roles: ['governor']})
    const {url} = await serve(t, deps)
    const {modules} = deps
    const files: Uint8Array[] = []
    for (const text of [
      'สั้น',
      'การเบิกจ่ายเงินงบประมาณของสำนักงานจังหวัดประจำปีงบ',
      'รายงานผลการตรวจสอบ '.repeat(40),
      'W'.repeat(900),
    ]) {
      const monday = async () => briefingSections.map((part) => buildBriefingContribution(part, Array(500).fill(text)))
      deps.modules = [...modules, {name: 'much', briefing: monday}]
      files.push(await (await fetch(`${url}/monday/print?as=word&digits=thai`, {headers: {cookie}})).bytes())
    }
    deps.modules = [...modules, {name: 'full', briefing: async () => fullBriefingContributions}]
    files.push(await (await fetch(`${url}/monday/print?as=word`, {headers: {cookie}})).bytes())
    t.deepEqual(
      renderWordPages(files).map(({length}) => length),
      [1, 1, 1, 1, 1],
    )
  },
)
