import test from 'ava'
import {runComplianceCheck} from '#modules/compliance'
import {serve} from '../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {type FiguresByPage, readAuditFigures} from '../support/modules/audit/audit-figures.ts'
import {readComplianceFigures} from '../support/modules/compliance/compliance-figures.ts'
import {signedInClient} from '../support/people.ts'
import {createApiClient} from '../support/services/tokens.ts'

for (const today of ['2027-01-15', '2027-09-30', '2027-10-05'])
  test(`each audit and compliance figure is the same on every page that shows it, on ${today}`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince, {today})
    await runComplianceCheck(deps, {full: true})
    const nobody = await serve(t, deps)
    const chief = await signedInClient(deps, nobody, 'chief-auditor')
    const governor = await signedInClient(deps, nobody, 'governor')
    const figures: FiguresByPage = {
      ...(await readAuditFigures(chief, governor, today)),
      ...(await readComplianceFigures(chief, today, await createApiClient(chief, {lastDay: today}))),
    }
    const unequal = Object.entries(figures).filter(([, places]) => new Set(Object.values(places)).size !== 1)
    t.deepEqual(Object.fromEntries(unequal), {})
    t.truthy(figures.breached?.statement && figures.missed?.statement)
    for (const name of ['openFindings', 'overdueFindings', 'moneyOwed', 'tortOwed'])
      t.truthy(figures[name]?.followUp, name)
  })
