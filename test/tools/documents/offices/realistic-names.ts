// Gives an office of `test/support` the letterhead and the signers of the example province.
import {type Deps, type Role, transact} from '#core'
import {deputyGovernorName, governorName} from '#example/people.ts'
import {exampleSettings} from '#example/settings.ts'
import {fixedDateClock} from '#lib'
import {changeSettings} from '#services/settings'
import {addYears} from '#thai'
import {consoleCaller} from '../../../support/console.ts'

const namesByRole: [Role, string][] = [
  ['governor', governorName],
  ['deputy-governor', deputyGovernorName],
  ['chief-auditor', 'นางปาริชาติ อุปดีคง'],
  ['auditor', 'นายนิรันดร์ อินทร์ลาจิต'],
  ['hr-head', 'นางสาวศิริพร ศรีลาไพร'],
  ['unit-head', 'นายสิทธิชัย ดวงเกษเสริฐ'],
]

/**
 * Applies the example's letterhead and renames the accounts by role. An account whose name begins with a personal title
 * keeps that name.
 */
export async function applyRealisticNames(deps: Deps): Promise<void> {
  const {db, clock} = deps
  const letterhead = exampleSettings.filter(([key]) => key.startsWith('office.')).map(([key, value]) => [key, value])
  const longAgo = {...deps, clock: fixedDateClock(addYears(clock.today(), -10))}
  await transact(longAgo, await consoleCaller(deps), (tx) =>
    changeSettings(tx, 'ข้อมูลของสำนักงาน', Object.fromEntries(letterhead)),
  )
  for (const [role, name] of namesByRole)
    await db
      .updateTable('account')
      .set((row) => ({name, accessVersion: row('accessVersion', '+', 1)}))
      .where('id', 'in', db.selectFrom('roleGrant').select('accountId').where('role', '=', role))
      .where('name', 'not like', 'นาย%')
      .where('name', 'not like', 'นาง%')
      .execute()
}
