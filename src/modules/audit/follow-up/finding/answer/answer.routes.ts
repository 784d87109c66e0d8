import type {Deps} from '#core'
import {conflict} from '#lib'
import {listFileViewsByRecord} from '#services/files'
import {field, type Routes, translatorFor} from '#web'
import {optionalText} from '#web/fields'
import {findingPath} from '../finding.ts'
import {createFindingFormGroup, findingFormOptions, loadFinding} from '../finding-forms.ts'
import {listFindingResponses} from '../follow-up/follow-up.store.ts'
import {replyToAgencyResponse} from './answer.actions.ts'
import {buildResponseView} from './answer.page.ts'
import {isResponseConfirmed, responseFilesSubject} from './answer.ts'

/** The auditors' reply to the answer of an agency. */
export function replyRoutes(router: Routes, deps: Deps): void {
  createFindingFormGroup(router, deps)('reply', {
    path: `${findingPath(':id')}/reply`,
    async load(ctx) {
      const finding = await loadFinding(deps, 'follow-up')(ctx)
      return {...finding, latest: (await listFindingResponses(deps.db, finding.id)).findLast(isResponseConfirmed)}
    },
    fields: {
      reply: field.prose(8000, {label: 'answer.reply', help: 'answer.replyHelp', rows: 8}),
      answer: field.hidden(optionalText(26)),
    },
    values: ({latest}) => latest,
    version: ({latest}) => latest?.version,
    page: findingFormOptions.page,
    view: 'audit/finding/reply',
    async model({latest, ...finding}, {page}, ctx) {
      if (!latest) throw conflict('answer.problem.none')
      const t = translatorFor(ctx)
      const files = await listFileViewsByRecord(deps, responseFilesSubject, [latest.id], t)
      return {
        ...(await page()),
        // The form always shows the agency's latest response, even when it is redisplayed after an error. The hidden
        // field must therefore hold that response's ID, not the ID that was submitted.
        hidden: [{name: 'answer', value: latest.id}],
        response: {...buildResponseView(latest, {finding, files}, t), reply: null},
      }
    },
    run: (tx, {id}, input, {version}) => replyToAgencyResponse(tx, id, {...input, version}),
    flash: 'answer.said.replied',
  })
}
