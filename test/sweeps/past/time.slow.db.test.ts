// The compliance figures of a closed year do not change with time alone.
import test from 'ava'
import {fixedDateClock} from '#lib'
import {runComplianceCheck} from '#modules/compliance'
import {loadOfficeWideStatementFigures} from '#modules/compliance/statement/figures.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {setRecordsBeginDate} from '../../support/services/live.ts'

for (const beginsOn of [null, '2026-12-01'])
  test(`every rule’s figures for a closed year stay the same in later years, with ${beginsOn ?? 'no date'} as the start of the records`, async (t) => {
    const deps = await createSeededTestDeps(t, exampleProvince, {today: '2027-01-15'})
    if (beginsOn) await setRecordsBeginDate(deps, 'records.office', beginsOn)
    async function countOn(day: string, years: number[]) {
      const later = {...deps, clock: fixedDateClock(day)}
      await runComplianceCheck(later, {full: true})
      return Array.fromAsync(years, async (year) => {
        const counts: Record<string, number> = {}
        const {tallies} = await loadOfficeWideStatementFigures(later, deps.db, year)
        for (const {ruleId, status, isPractice, isOlder, unit, count} of tallies) {
          const key = [ruleId, status, isPractice, isOlder, unit].join()
          counts[key] = (counts[key] ?? 0) + count
        }
        return counts
      })
    }
    const january = await countOn('2027-01-15', [2568, 2569])
    await countOn('2027-09-30', [])
    const october = await countOn('2027-10-05', [2568, 2569, 2570])
    t.deepEqual(october.slice(0, 2), january)
    t.deepEqual(await countOn('2028-10-05', [2568, 2569, 2570]), october)
  })
