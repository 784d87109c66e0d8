import type {Translate} from '#core'
import {conflict, idPattern} from '#lib'
import {buildScanOptions} from '#services/signatures'
import {correctionReason, field, type Input} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'

const fields = {
  wrongScans: field.custom(
    {kind: 'checkboxes', label: 'auditCorrection.files.choice'},
    requiredCheckboxIdsSchema().refine((ids) => ids.every((id) => idPattern.test(id)), 'form.choiceUnknown'),
  ),
  reason: correctionReason,
}

export type MistakenFileRemovalInput = Input<typeof fields>

/**
 * Builds the shared options of a form that deletes files which an agency uploaded by mistake. `filesOf` lists the files
 * that the user can choose from.
 */
export const buildMistakenFileRemovalForm = <R>(filesOf: (record: R) => Promise<{id: string; name: string}[]>) => ({
  async requireOpen(record: R) {
    if ((await filesOf(record)).length === 0) throw conflict('auditCorrection.problem.noFiles')
  },
  fields,
  widgets: async (record: R) => ({wrongScans: buildScanOptions(await filesOf(record)) ?? {options: []}}),
  page: (_: R, t: Translate) => ({
    title: t('auditCorrection.files.title'),
    lead: t('auditCorrection.files.lead'),
    verb: t('auditCorrection.files.submit'),
    grave: true as const,
  }),
  flash: 'auditCorrection.files.said',
})
