import test from 'ava'
import {serve} from './support/app.ts'
import {auditFigures, type SameFigures} from './support/audit-figures.ts'
import {exampleProvince, seeded} from './support/example.ts'
import {signedIn} from './support/people.ts'

for (const today of ['2027-01-15', '2027-09-30', '2027-10-05'])
  test(`a figure is the same wherever it stands, on ${today}`, async (t) => {
    const deps = await seeded(t, exampleProvince, {today})
    const nobody = await serve(t, deps)
    const chief = await signedIn(deps, nobody, 'chief-auditor')
    const governor = await signedIn(deps, nobody, 'governor')
    const figures: SameFigures = await auditFigures(chief, governor, today)
    const unequal = Object.entries(figures).filter(([, places]) => new Set(Object.values(places)).size !== 1)
    t.deepEqual(Object.fromEntries(unequal), {})
    for (const name of ['openFindings', 'overdueFindings', 'moneyOwed']) t.truthy(figures[name]?.followUp, name)
  })
