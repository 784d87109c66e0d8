import {readdirSync} from 'node:fs'
import {join} from 'node:path'
import test from 'ava'
import {formatTrailActor, langs, translator} from '#core'
import {readText} from '#lib'
import {findTrailFieldLabel, formatAuditFieldValue} from '#services/history'

const typesIn = (text: string) =>
  [...text.matchAll(/\btype: '([a-z-]+\.[a-z-]+\.[a-z-]+)'/g)].map(([, type = '']) => type)

test('every event type that Mukda records has a label in both languages', (t) => {
  const files = readdirSync('src', {recursive: true, encoding: 'utf8'}).filter((name) => name.endsWith('.ts'))
  const types = new Set(files.flatMap((name) => typesIn(readText(join('src', name)))))
  t.true(types.size > 60)
  const missing = langs.flatMap((lang) =>
    [...types]
      .filter((type) => !textOf(() => translator(lang)(`event.${type}`)))
      .map((type) => `${lang} event.${type}`),
  )
  t.deepEqual(missing, [])
})

const textOf = (say: () => string) => {
  try {
    return say()
  } catch {
    return null
  }
}

test('an event’s actor is shown by name, and the system and the command line by descriptive labels', (t) => {
  const th = translator('th')
  t.is(formatTrailActor('นางสาวมุกดา ใจดี', '01ARZ3NDEKTSV4RRFFQ69G5FAV', th), 'นางสาวมุกดา ใจดี')
  t.is(formatTrailActor('Mukda', null, th), 'ระบบดำเนินการเอง')
  t.is(formatTrailActor('console:somchai', null, th), 'คำสั่งจากเครื่องแม่ข่าย (somchai)')
})

test('a value stored in an audit trail event is shown as readable text, or omitted if it has no readable form', (t) => {
  const names = (subject: string, id: string) =>
    subject === 'Unit' && id === '01ARZ3NDEKTSV4RRFFQ69G5FAV' ? 'สำนักงานคลังจังหวัดมุกดาหาร' : null
  const say = (field: string, value: unknown) => formatAuditFieldValue(field, value, 'th', names)
  t.is(say('salary', 2547000), '25,470 บาท')
  t.is(say('fiscalYear', 2570), '2570')
  t.is(say('size', 1234567), '1,234,567')
  t.is(say('enteredOn', '2027-04-13'), '13 เมษายน พ.ศ. 2570')
  t.is(say('at', '2027-04-13T18:30:00.000Z'), '14 เม.ย. 2570 01:30 น.')
  t.is(say('closed', true), 'ใช่')
  t.is(say('unitId', '01ARZ3NDEKTSV4RRFFQ69G5FAV'), 'สำนักงานคลังจังหวัดมุกดาหาร')
  t.is(say('unitId', '01ARZ3NDEKTSV4RRFFQ69G5FAW'), undefined)
  t.is(say('nationalId', 'sealed'), 'เข้ารหัสไว้')
  t.is(say('phoneSealed', 'sealed'), 'เข้ารหัสไว้')
  t.is(say('names', ['ก', 'ข']), 'ก, ข')
  t.is(say('inner', {secret: 1}), undefined)
  t.is(say('name', ''), null)
  t.is(formatAuditFieldValue('state', 'draft', 'en', names, {messages: 'finding'}), 'Draft')
  t.is(formatAuditFieldValue('title', 'draft', 'en', names, {messages: 'finding'}), 'draft')
  t.is(findTrailFieldLabel('Import', 'changed', translator('en')), 'Changed')
  t.is(findTrailFieldLabel('Check', 'changed', translator('en')), 'Changed results')
  t.is(findTrailFieldLabel('Setting', 'secretInternal', translator('th')), null)
})
