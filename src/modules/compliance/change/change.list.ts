// The list of the office's changes to rules, the latest first.
import {canSome} from '#core'
import {defineList, notApplicable, translatedCodes} from '#services/lists'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {getRuleChangeStatus, ruleChangeTones} from './change.page.ts'
import {ruleChanges} from './change.store.ts'
import {parseChangeSummary} from './change.ts'
import type {RuleChangeTable} from './tables.ts'

const kinds: RuleChangeTable['kind'][] = ['confirm', 'numbers', 'end', 'add', 'import', 'revoke']

export const ruleChangeList = defineList<RuleChangeTable>({
  path: compliancePaths.changes,
  title: 'ruleChange.many',
  allows: (ability) => canSome(ability, 'read', 'RuleChange'),
  isGrouped: true,
  exports: true,
  open: ({deps, ability, lang, t}) => ({
    columns: [
      {name: 'name', label: t('compliance.rule.one'), value: (row) => parseChangeSummary(row, lang).title},
      {
        name: 'kind',
        label: t('ruleChange.field.kind'),
        value: (row) => row.kind,
        ...translatedCodes(kinds, 'ruleChange.kind', t),
        under: 'name',
      },
      {name: 'fromDay', label: t('ruleChange.field.fromDay'), kind: 'day', value: (row) => row.fromDay},
      {
        name: 'state',
        label: t('ruleChange.field.state'),
        value: (row) => getRuleChangeStatus(deps, row),
        ...translatedCodes(Object.keys(ruleChangeTones), 'ruleChange.state', t),
        tone: (row) => ruleChangeTones[getRuleChangeStatus(deps, row)],
      },
      {
        name: 'approvedOn',
        label: t('ruleChange.field.approvedOn'),
        kind: 'day',
        value: (row) => row.approvedOn ?? notApplicable,
      },
    ],
    readAll: () => ruleChanges.all(deps.db, ability).orderBy('id', 'desc').execute(),
    href: ({id}) => compliancePaths.change(id),
    uncounted: {
      column: 'state',
      label: t('ruleChange.uncounted'),
      test: ({state}) => state === 'draft' || state === 'withdrawn',
    },
    page() {
      const canEdit = canSome(ability, 'edit', 'RuleChange')
      return {
        above: complianceCrumbs(t('compliance.rule.list.title'), t, compliancePaths.rules),
        lead: t('ruleChange.lead'),
        add: canEdit && {label: t('ruleChange.form.add.title'), href: compliancePaths.change('new')},
        links: [canEdit && {label: t('ruleChange.form.import.title'), href: compliancePaths.change('import')}],
        empty: {why: t('ruleChange.none'), todo: t('ruleChange.todo')},
      }
    },
  }),
})
