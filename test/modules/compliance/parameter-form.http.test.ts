import test from 'ava'
import {serve, testDeps} from '../../support/app.ts'
import {seedTestUnits} from '../../support/modules/personnel/units.ts'
import {createTestPerson} from '../../support/people.ts'
import {parseHtmlForms} from '../../tools/compare/html.ts'

const path = '/compliance/rules/prime-minister/complaint-answered-in-15-days/numbers'

test('a rule’s parameter can be changed for the first time by submitting its form as rendered', async (t) => {
  const deps = await testDeps(t)
  const unitId = (await seedTestUnits(deps)).named('จังหวัดมุกดาหาร').id
  const head = (await serve(t, deps)).as((await createTestPerson(deps, {roles: ['hr-head'], unitId})).cookie)
  async function rendered() {
    const form = parseHtmlForms((await head.get(path)).text, path).find(({action}) => action === path)
    return Object.fromEntries(form?.fields.map(({name, value}) => [name, value]) ?? [])
  }
  const first = await rendered()
  const typed = {'number-days': '10', source: 'office', fromDay: '15/1/2570', reason: 'นโยบายของจังหวัด'}
  t.is(first['number-days'], '15')
  t.regex(
    (await head.post(path.replace('numbers', 'parameters/days'), {...typed, value: '10'})).text,
    /เปิดหน้านี้ใหม่/,
    'without its hidden fields',
  )
  t.is((await head.post(path, {...first, ...typed})).status, 303)
  t.like(await rendered(), {'number-days': '10', version: '1'})

  const far = {...(await rendered()), ...typed, 'number-days': '100'}
  const {text} = await head.post(path, far)
  t.regex(text, /ท่านกรอก 100 ซึ่งต่างจากค่าตั้งต้น \(15\)/)
  t.like(await rendered(), {'number-days': '10'})
  await head.post(path, {...far, confirmed: /name="confirmed" value="([^"]+)/.exec(text)?.[1] ?? ''})
  t.like(await rendered(), {'number-days': '100'})
})
