// Detects docket assignments that have expired without anyone ending them. Permission checks apply this daily, and the
// nightly job then ends the assignments.

import {type Expression, type SqlBool, sql} from 'kysely'
import type {Reader} from '#core'
import {sqlBangkokDay} from '#core'
import {firstOfficeTransferDateSql, leftServiceStatus} from '#modules/personnel'
import {selectRoleHolders} from '#services/accounts'
import type {Day} from '#thai'

export const hrStaffRoles = ['hr-head', 'hr-officer'] as const

const assignedOn = (db: Reader) => sqlBangkokDay(db, sql.ref('docketDuty.recordedAt'))

/**
 * An SQL condition for expired `docket_duty` rows: the end date has passed, the person has left the service or their
 * office, or a case officer's HR role has expired. An investigator who moves within the province stays until replaced
 * by an order.
 */
export const expiredAssignmentCondition = (db: Reader, day: Day): Expression<SqlBool> =>
  sql`(coalesce(docket_duty.until_on, ${day}) < ${day}
    or exists (select 1 from official where official.id = docket_duty.official_id and official.status = ${leftServiceStatus})
    or (docket_duty.duty <> 'investigator'
      and coalesce(${firstOfficeTransferDateSql(sql.ref<string>('docketDuty.officialId'), assignedOn(db))} <= ${day}, 0))
    or (docket_duty.duty = 'officer'
      and exists (select 1 from role_grant as ran_out where ran_out.account_id = docket_duty.account_id
        and ran_out.role in (${sql.join(hrStaffRoles)}) and ran_out.revoked_at is null and ran_out.to_day < ${day}
        and ran_out.to_day >= ${assignedOn(db)})
      and docket_duty.account_id not in ${selectRoleHolders(db, hrStaffRoles, day)}))`
