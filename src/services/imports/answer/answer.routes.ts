// Pages to view, change and delete an office's saved choices about what imported values and column headings mean.
import {canSome, type Deps} from '#core'
import {forbidden, invalidField, orNotFound, readJson} from '#lib'
import {buildTranslatedAnswerChoices, type ImportAnswerChoice} from '#lib/tables'
import {defineSimpleListPage, listRoutes} from '#services/lists'
import {compareThaiText} from '#thai'
import {field, formGroup, type Routes} from '#web'
import {requiredText} from '#web/fields'
import {
  formatImportAnswer,
  type ImportAnswerTable,
  importAnswerPath,
  importAnswersPath,
  savedImportAnswers,
  translateImportChoices,
} from './answer.ts'

const forget = 'forget'
const choicesOf = ({choices}: ImportAnswerTable): ImportAnswerChoice[] => [
  ...buildTranslatedAnswerChoices(forget),
  ...readJson(choices),
]

export function importAnswerRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, answerList(deps))
  formGroup(router, deps, {
    messages: 'table',
    above: (_, t) => [{label: t('table.answer.many'), href: importAnswersPath}],
  })('answer', {
    path: importAnswerPath(':id'),
    async load(ctx) {
      return orNotFound(await savedImportAnswers.one(deps.db, ctx.state.caller.ability, String(ctx.params.id)))
    },
    fields: {answer: field.custom({kind: 'select', blank: null}, requiredText(255))},
    widgets: (row, t) => ({answer: {options: translateImportChoices(choicesOf(row), t)}}),
    values: (row) => row,
    version: (row) => row.version,
    page: (row, t) => ({title: row.written, lead: t('table.answer.changeLead'), verb: t('table.answer.save')}),
    async run(tx, {id}, {answer}, {version}) {
      const row = await savedImportAnswers.lockForUpdate(tx, id, 'edit', version)
      if (!choicesOf(row).some(({value}) => value === answer)) throw invalidField('answer', 'form.choiceRequired')
      if (answer === forget) await savedImportAnswers.remove(tx, row)
      else await savedImportAnswers.change(tx, row, {answer, recordedAt: tx.now, recordedByName: tx.actor.name})
      return answer
    },
    flash: (answer) => `table.answer.${answer === forget ? 'forgotten' : 'saved'}`,
  })
}

const answerList = (deps: Deps) =>
  defineSimpleListPage(deps, {
    path: importAnswersPath,
    messages: 'table.answer',
    lead: 'table.answer.lead',
    todo: 'table.answer.noneTodo',
    allows(ability) {
      if (!canSome(ability, 'read', 'TableAnswer')) throw forbidden()
      return true
    },
    async items({ability, lang, t}) {
      const rows = await savedImportAnswers.all(deps.db, ability).execute()
      const units = deps.modules.map(({records}) => records?.Unit).find(Boolean)
      const unitIds = [...new Set(rows.flatMap(({unitId}) => unitId ?? []))]
      const offices = unitIds.length > 0 ? await units?.names?.(deps.db, unitIds, lang) : undefined
      return rows
        .sort((one, other) => compareThaiText(one.written, other.written))
        .map((row) => ({
          href: importAnswerPath(row.id),
          name: row.written,
          under: row.heading ?? t('table.answer.isHeading'),
          means: formatImportAnswer(row, t),
          office: offices?.get(row.unitId ?? '') ?? null,
          by: row.recordedByName,
        }))
    },
    head: 'table.field.written',
    exportEvent: {type: 'table.answers.exported'},
    columns: [
      {label: 'table.field.answer', arranged: {name: 'answer', sortOnly: true}, of: ({means}) => means},
      {label: 'table.answer.office', arranged: {name: 'office'}, of: ({office}) => office},
      {label: 'table.answer.by', arranged: {name: 'by'}, of: ({by}) => by},
    ],
  })
