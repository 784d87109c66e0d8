import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

type Row = {label: string; note: string; href: string; when?: string}

test('the Today page shows an overdue inquiry as a task to the case manager, and only as a count to the governor', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const nobody = await serve(t, deps)
  async function cardsOf(account: string) {
    const page = (await (await signedInClient(deps, nobody, account)).getJson('/')).json()
    return (card: string, path: string): Row[] =>
      [...page[card].rows, ...page[card].more].filter(({href}) => href.startsWith(path))
  }
  const head = await cardsOf('hr-head')
  const [late] = head('first', '/integrity/dockets')
  t.like(late, {label: 'ติดตามงานของคณะกรรมการ', when: 'เกินกำหนด 18 วัน'})
  t.deepEqual([head('queues', '/integrity/clocks'), head('queues', '/integrity/complaints')], [[], []])
  const governor = await cardsOf('governor')
  t.deepEqual([governor('first', '/integrity'), governor('queues', '/integrity/clocks')], [[], []])
  t.is(governor('figures', '/integrity/clocks')[0]?.label, 'รายการที่พ้นกำหนดแล้ว')
})
