import test from 'ava'
import {checkAll} from '#modules/compliance'
import {serve} from './support/app.ts'
import {auditFigures, type SameFigures} from './support/audit/audit-figures.ts'
import {complianceFigures} from './support/compliance/compliance-figures.ts'
import {exampleProvince, seeded} from './support/example.ts'
import {signedIn} from './support/people.ts'

for (const today of ['2027-01-15', '2027-09-30', '2027-10-05'])
  test(`each audit and compliance figure is the same on every page that shows it, on ${today}`, async (t) => {
    const deps = await seeded(t, exampleProvince, {today})
    await checkAll(deps, {full: true})
    const nobody = await serve(t, deps)
    const chief = await signedIn(deps, nobody, 'chief-auditor')
    const governor = await signedIn(deps, nobody, 'governor')
    const figures: SameFigures = {
      ...(await auditFigures(chief, governor, today)),
      ...(await complianceFigures(chief, today)),
    }
    const unequal = Object.entries(figures).filter(([, places]) => new Set(Object.values(places)).size !== 1)
    t.deepEqual(Object.fromEntries(unequal), {})
    t.truthy(figures.breached?.statement && figures.missed?.statement)
    for (const name of ['openFindings', 'overdueFindings', 'moneyOwed', 'tortOwed'])
      t.truthy(figures[name]?.followUp, name)
  })
