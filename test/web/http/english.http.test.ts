import test from 'ava'
import {serve} from '../../support/app.ts'
import {onceOf} from '../../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {signedInClient} from '../../support/people.ts'

onceOf(test)('on an English page an option still submits its Thai value, and JSON responses stay Thai', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const form = await hr.get('/personnel/officials/new?lang=en')
  t.regex(form.text, /value="พนักงานราชการ"[^>]*>(<span[^>]*>)?Government employee</)
  const list = await hr.get('/personnel/officials?lang=en')
  t.true(list.text.includes('Mukdahan Land Office'))
  t.false(list.text.includes('สำนักงานที่ดิน'))
  const json = JSON.stringify(await hr.getJson('/personnel/officials?lang=en'))
  t.true(json.includes('สำนักงานที่ดินจังหวัดมุกดาหาร'))
  t.false(json.includes('Land Office'))
})
