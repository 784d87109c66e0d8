// Submits a crawled form with guessed values.
import {jsonMimeType, sendPost} from '../../tools/compare/client.ts'
import type {CrawledForm} from '../../tools/compare/crawler.ts'

/** Values to try in turn in each rejected field. */
const guesses = ['1', '15/1/2570', 'ข้อความสำหรับทดลองกรอกแบบฟอร์ม']

/**
 * Submits the form as rendered, then retries with guessed values in the rejected fields. The input must be valid for
 * the test to reach the record's version check, which runs only after validation.
 */
export async function fillAndSend({user, form}: CrawledForm) {
  let {fields} = form
  for (let turn = 0; ; turn++) {
    const {status, body, headers} = await sendPost(user, {...form, fields}, jsonMimeType)
    const answer = headers['content-type']?.startsWith(jsonMimeType) ? JSON.parse(String(body)) : {}
    const error = status >= 400 ? answer.error : null
    const refused = Object.keys(error?.fields ?? {}).filter(Boolean)
    const unseen = refused.filter((name) => !form.controls.some((control) => control.name === name))
    const guess = guesses[turn]
    if (!guess || refused.length === 0 || unseen.length > 0) return {status, message: String(error?.message), unseen}
    const typed = refused.map((name) => {
      const choices = form.controls.flatMap((control) => (control.name === name ? control.choices : [])).filter(Boolean)
      return {name, value: choices[turn] ?? choices[0] ?? guess, fixed: false}
    })
    fields = [...fields.filter(({name}) => !refused.includes(name)), ...typed]
  }
}
