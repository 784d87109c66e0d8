import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'
import {listTodayRows} from '../../support/services/tasks.ts'

test('an overdue inquiry is a task on Today for the case manager, and only a count in the briefing for the governor', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  const head = await listTodayRows(await signedInClient(deps, nobody, 'hr-head'))
  const late = head.find(({heading, href}) => heading === 'overdue' && href.startsWith('/integrity/dockets'))
  t.like(late, {label: 'ติดตามงานของคณะกรรมการ', when: 'เกินกำหนด 18 วัน'})
  t.false(head.some(({href}) => /^\/integrity\/(clocks|complaints)/.test(href)))
  const governor = await signedInClient(deps, nobody, 'governor')
  t.false(
    (await listTodayRows(governor)).some(({heading, href}) => heading === 'overdue' && href.startsWith('/integrity')),
  )
  t.true((await governor.get('/monday')).text.includes('href="/integrity/clocks"'))
})
