// Confirms role assignments from a signed paper order, for signers who do not sign in to Mukda.
import {canSome, type Deps} from '#core'
import {forbidden, invalidField} from '#lib'
import {buildGrantRows, confirmGrant, listDuplicateHolderWarnings, listRoleGrantsToConfirm} from '#services/accounts'
import {serveList} from '#services/lists'
import {commonPaperRecordFields, createSignerWidgets, recordSignature, requiredScansField} from '#services/signatures'
import {field, formGroup, type Routes} from '#web'
import {buildFieldError, optionalCheckboxValuesSchema} from '#web/fields'
import {roleOrderList} from './role-order.list.ts'
import {roleOrderOnPaperKey, roleOrdersPath} from './role-order.ts'

const fields = {
  grants: field.custom({kind: 'checkboxes'}, optionalCheckboxValuesSchema()),
  ...commonPaperRecordFields,
  paperNumber: field.text(100, {width: 'medium'}),
  scans: requiredScansField,
}

export function roleOrderRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  formGroup(router, deps, {
    messages: 'identity.order',
    above: (_, t) => [{label: t('identity.order.many'), href: roleOrdersPath}],
  })('confirm', {
    path: `${roleOrdersPath}/new`,
    async load({state: {caller, lang}}) {
      if (!canSome(caller.ability, 'record', 'RoleGrant')) throw forbidden()
      const grants = await listRoleGrantsToConfirm(db, caller.ability, clock.today(), 'record')
      const rows = await buildGrantRows(deps, caller.ability, grants, lang)
      return Array.fromAsync(rows, async (row, at) => ({
        ...row,
        warnings: await listDuplicateHolderWarnings(db, grants[at]!),
      }))
    },
    elsewhere: (waiting) =>
      waiting.length > 0 ? null : {location: roleOrdersPath, flash: {key: 'identity.order.noneWaits'}},
    fields,
    widgets: async (waiting, t, ctx) => ({
      ...(await createSignerWidgets(deps, roleOrderOnPaperKey)({unitId: null}, t, ctx)),
      grants: {
        options: waiting.map(({id, role, account, where, warnings}) => ({
          value: id,
          label: t('identity.grant.sentence', {role, name: account ?? ''}),
          help: [where, ...warnings.map(({key, values}) => t(key, values))].filter(Boolean).join(' · '),
        })),
      },
    }),
    check: ({grants = []}) => (grants.length === 0 ? [buildFieldError('grants', 'identity.order.chooseOne')] : []),
    async run(tx, _, input) {
      const waiting = await listRoleGrantsToConfirm(tx.db, tx.ability, tx.today, 'record')
      const ticked = waiting.filter(({id}) => input.grants.includes(id))
      if (ticked.length < new Set(input.grants).size) throw invalidField('grants', 'identity.grant.notWaiting')
      for (const grant of ticked) await confirmGrant(tx, grant.id, grant, 'record')
      const grants = ticked.map(({id, scopeId}) => ({subjectId: id, unitId: scopeId}))
      await recordSignature(tx, deps, roleOrderOnPaperKey, grants, input)
    },
  })
  serveList(router, deps, roleOrderList)
}
