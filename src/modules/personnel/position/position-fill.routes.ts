// Creates entries in the position register from the position numbers in officials' personnel files. The user only has
// to check each office's department.
import {canSome, type Deps, type Tx, translator} from '#core'
import {forbidden, invalidField, newId} from '#lib'
import {field, formGroup, type Routes, rowField} from '#web'
import {unitDirectory} from '../unit/unit-directory.ts'
import {positionsPath} from './position.ts'
import {groupUnregisteredPositions} from './position-fill.store.ts'
import {savePositionImportPreview, schedulePositionImport} from './position-import.actions.ts'
import {loadUsedPositionKeys} from './position-import.store.ts'
import {
  checkPositionRows,
  createPositionsFromOfficialsPath,
  positionIdentityKey,
  positionImportPath,
} from './position-import.ts'

type Departments = Awaited<ReturnType<typeof groupUnregisteredPositions>>

const rowsFor = (departments: Departments) =>
  field.rows({
    keys: departments.map(({office}) => office.id),

    fieldsOf(key) {
      const found = departments.find(({office}) => office.id === key)
      const values = {office: found?.office.name ?? '', count: found?.people.length ?? 0}
      return {department: field.text(60, {label: 'positionImport.fill.department', values, optional: true})}
    },
  })

/**
 * Creates an import preview of positions from the personnel files. The user types a parent department for each office,
 * and offices without one are skipped. With `isApplied`, the valid rows go into the register without a second form.
 * @throws Refusal `invalid` if no department is named
 */
async function importFromFiles(tx: Tx, named: {key: string; department: string | null}[], isApplied: boolean) {
  const rows = (await groupUnregisteredPositions(tx.db, tx.ability)).flatMap(({office, people}) => {
    const department = named.find(({key}) => key === office.id)?.department
    if (!department) return []
    return people.map((each) => ({
      kind: each.personnelType,
      number: each.positionNumber ?? '',
      title: each.positionTitle ?? '',
      positionType: each.positionType ?? '',
      levelLow: each.positionLevel ?? '',
      unitId: each.unitId,
      // If the department belongs to no ministry, its own name is used as the ministry.
      ministry: office.ministry ?? department,
      department,
    }))
  })
  if (rows.length === 0) throw invalidField(rowField('department', named[0]?.key ?? ''), 'positionImport.fill.nameOne')
  const used = await loadUsedPositionKeys(
    tx.db,
    rows.map(({number}) => number),
  )
  const directory = await unitDirectory(tx.db)
  const checked = checkPositionRows(
    {rows: rows.map((values, at) => ({place: at + 1, values, written: values, problems: []})), reading: {sheets: []}},
    {isUsed: (post) => used.has(positionIdentityKey(post)), unitName: (id) => directory.get(id)?.label ?? ''},
    tx.today,
  )
  const id = newId()
  await savePositionImportPreview(tx, {id, name: translator('th')('positionImport.fill.source'), again: false}, checked)
  const isScheduled = isApplied && checked.accepted.length > 0
  if (isScheduled) await schedulePositionImport(tx, id, null)
  return {id, isScheduled}
}

export function positionFillRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'positionImport',
    keyOf: () => 'positionImport.fill',
    above: (_, t) => [{label: t('position.many'), href: positionsPath}],
  })('fill', {
    path: createPositionsFromOfficialsPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'edit', 'Position')) throw forbidden()
      return groupUnregisteredPositions(deps.db, caller.ability)
    },
    elsewhere: (found) =>
      found.length > 0 ? null : {location: positionsPath, flash: {key: 'positionImport.fill.none'}},
    fields: {
      departments: rowsFor([]),
      apply: field.checkbox({label: 'positionImport.fill.apply', help: 'positionImport.fill.applyHelp'}),
    },
    adapt: (found) => ({departments: rowsFor(found)}),
    suggest: (found) => ({
      ...Object.fromEntries(found.map(({office, name}) => [rowField('department', office.id), name])),
      apply: true,
    }),
    run: (tx, _, {departments, apply}) => importFromFiles(tx, departments, apply),
    redirect: ({id}) => positionImportPath(id),
    flash: ({isScheduled}) => (isScheduled ? null : 'positionImport.fill.said'),
  })
}
