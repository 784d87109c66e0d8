import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {modulesWithLists} from '../../support/pages/every-list.ts'
import {checkReadyReports} from '../../support/reports/expected.ts'

for (const module of modulesWithLists)
  test(`${module.name}: each ready report has an answer on the example, equal to an independent calculation`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    t.deepEqual(await checkReadyReports(t, deps, await serve(t, deps), module), [])
  })
