// Pages to view, change and delete an office's saved choices about what imported values and column headings mean.
import type {Deps} from '#core'
import {invalidField, orNotFound, readJson} from '#lib'
import {buildTranslatedAnswerChoices, type ImportAnswerChoice} from '#lib/tables'
import {serveList} from '#services/lists'
import {field, formGroup, type Routes} from '#web'
import {requiredText} from '#web/fields'
import {importAnswerList} from './answer.list.ts'
import {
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
  serveList(router, deps, importAnswerList)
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
