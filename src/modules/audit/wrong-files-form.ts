import type {Translate} from '#core'
import {conflict, idPattern} from '#lib'
import {scanChoice} from '#services/from-paper'
import {correctionReason, field, type Input} from '#web'
import {ticked} from '#web/fields'

const fields = {
  wrongScans: field.custom(
    {kind: 'checkboxes', label: 'auditSlip.files.choice'},
    ticked().refine((ids) => ids.every((id) => idPattern.test(id)), 'form.choiceUnknown'),
  ),
  reason: correctionReason,
}

export type WrongFiles = Input<typeof fields>

/** The part of a form that deletes files which an agency sent by mistake. */
export const wrongFilesForm = <R>(filesOf: (record: R) => Promise<{id: string; name: string}[]>) => ({
  async requireOpen(record: R) {
    if ((await filesOf(record)).length === 0) throw conflict('auditSlip.problem.noFiles')
  },
  fields,
  widgets: async (record: R) => ({wrongScans: scanChoice(await filesOf(record)) ?? {options: []}}),
  page: (_: R, t: Translate) => ({
    title: t('auditSlip.files.title'),
    lead: t('auditSlip.files.lead'),
    verb: t('auditSlip.files.submit'),
    grave: true as const,
  }),
  flash: 'auditSlip.files.said',
})
