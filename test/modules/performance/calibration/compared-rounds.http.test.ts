import test from 'ava'
import {serve} from '../../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../../support/example.ts'
import {signedInClient} from '../../../support/people.ts'

test('the shares of the ratings add up to 100 in each of the two compared rounds', async (t) => {
  const deps = await createSeededTestDeps(t, exampleProvince)
  const hr = await signedInClient(deps, await serve(t, deps), 'hr-head')
  const page = await hr.getJson('/appraisal/scores?compare=previous&countBy=round&measure=avg:gradeShare1')
  const lines: {cells: {value: number}[]}[] = page.json().summary.lines
  t.deepEqual(
    lines.map(({cells: [, ...shares]}) => [shares.length, Math.round(shares.reduce((sum, {value}) => sum + value, 0))]),
    [
      [5, 100],
      [5, 100],
    ],
  )
})
