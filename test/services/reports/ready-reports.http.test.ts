import test from 'ava'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {modulesWithLists} from '../../support/pages/every-list.ts'
import {signedInClient} from '../../support/people.ts'
import {readReadyReports} from '../../support/reports/expected.ts'

for (const module of modulesWithLists)
  test(`${module.name}: each ready report has an answer on the example, equal to an independent calculation`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince)
    const nobody = await serve(t, deps)
    const answers = await readReadyReports(deps, module, async (username) => ({
      username,
      client: await signedInClient(deps, nobody, username),
    }))
    for (const {title, shown, expected} of answers) t.deepEqual(shown, expected, title)
    t.deepEqual(
      answers.filter(({shown}) => Object.keys(shown).length === 0),
      [],
    )
  })
