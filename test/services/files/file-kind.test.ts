import {readFileSync} from 'node:fs'
import test from 'ava'
import * as fc from 'fast-check'
import {detectFileKind, sanitiseFileName} from '#lib/file-kinds'
import {sampleFileBytes} from '../../support/services/files.ts'

const reason = async (name: string, bytes: Uint8Array) => {
  const known = await detectFileKind(name, bytes)
  return known.ok ? null : known.problem.key
}

test('a file’s type is detected from its content, not from its name', async (t) => {
  t.is(await reason('รายงาน.pdf', sampleFileBytes.exe), 'file.otherKind')
  t.is(await reason('รายงาน.txt', sampleFileBytes.exe), 'file.otherKind')
  t.is(await reason('ภาพ.txt', sampleFileBytes.png), 'file.misnamed')
  t.is(await reason('ภาพ.jpg', Buffer.from('<svg onload="">')), 'file.misnamed')
  t.is(await reason('สคริปต์.bat', Buffer.from('@echo off\r\n')), 'file.misnamed')
  t.is(await reason('หน้า.html', Buffer.from('<p>')), 'file.misnamed')
  t.is(await reason('เก่า.doc', sampleFileBytes.oldOffice), 'file.oldOffice')
  t.is(await reason('ว่าง.pdf', Buffer.alloc(0)), 'file.empty')
  t.is(await reason('อะไร.bin', Buffer.from([1, 2, 3, 0, 0, 0])), 'file.unknownKind')
})

test('common office file types are accepted and keep their uploaded names', async (t) => {
  const kept = async (name: string, bytes: Uint8Array) => {
    const known = await detectFileKind(name, bytes)
    return known.ok && {name: known.name, mediaType: known.mediaType}
  }
  t.deepEqual(await kept('รายงาน.PDF', sampleFileBytes.pdf), {name: 'รายงาน.PDF', mediaType: 'application/pdf'})
  t.deepEqual(await kept('ภาพ.jpeg', sampleFileBytes.jpeg), {name: 'ภาพ.jpeg', mediaType: 'image/jpeg'})
  t.deepEqual(await kept('ภาพถ่าย', sampleFileBytes.png), {name: 'ภาพถ่าย.png', mediaType: 'image/png'})
  t.deepEqual(await kept('บันทึก.txt', Buffer.from('สวัสดี\r\n')), {name: 'บันทึก.txt', mediaType: 'text/plain'})
  t.deepEqual(await kept('เก่า.csv', Buffer.from([0xaa, 0xd7, 0xe8, 0xcd, 0x0a])), {
    name: 'เก่า.csv',
    mediaType: 'text/csv',
  })
  t.is((await kept('บัญชี.xlsx', sampleFileBytes.xlsx)) && 'kept', 'kept')
})

test('an accepted file with the wrong extension gets the extension of its real type', async (t) => {
  const heic = Buffer.concat([Buffer.from('\0\0\0\x18ftypheic\0\0\0\0mif1heic', 'latin1'), Buffer.alloc(32)])
  const names: [string, Uint8Array, string][] = [
    ['IMG_0001.JPG', heic, 'IMG_0001.heic'],
    ['ภาพ.jpg', sampleFileBytes.png, 'ภาพ.png'],
    ['ภาพ.jfif', sampleFileBytes.jpeg, 'ภาพ.jfif'],
    ['ภาพ 12.10.69', sampleFileBytes.jpeg, 'ภาพ 12.10.69.jpg'],
    ['รายงาน.docx', sampleFileBytes.pdf, 'รายงาน.pdf'],
    ['หน้า.html', sampleFileBytes.png, 'หน้า.html.png'],
    ['ก'.repeat(300), sampleFileBytes.png, `${'ก'.repeat(116)}.png`],
  ]
  for (const [name, bytes, stored] of names) t.like(await detectFileKind(name, bytes), {ok: true, name: stored})
})

test('a normally accepted file type is rejected where only other types are allowed', async (t) => {
  const known = await detectFileKind('ภาพ.png', sampleFileBytes.png, ['pdf'])
  t.deepEqual(known, {
    ok: false,
    problem: {key: 'file.otherKind', values: {name: 'ภาพ.png', kinds: 'PDF', found: 'png'}},
  })
})

test('any uploaded file name is shortened and stripped of paths and invisible characters', async (t) => {
  t.is(sanitiseFileName('C:\\งาน\\รายงาน.pdf'), 'รายงาน.pdf')
  t.is(sanitiseFileName('../../etc/passwd'), 'passwd')
  t.is(sanitiseFileName('รายงาน\u202Efdp.exe'), 'รายงานfdp.exe')
  t.is(sanitiseFileName('..'), 'file')
  t.is(sanitiseFileName(`${'ก'.repeat(300)}.pdf`), `${'ก'.repeat(116)}.pdf`)
  await fc.assert(
    fc.property(fc.string({unit: fc.constantFrom(...'กำไม้/\\"\n\r\u202e\u0000 .aé😀:'), maxLength: 300}), (name) => {
      const tidy = sanitiseFileName(name)
      t.true(tidy.length > 0 && tidy.length <= 120)
      t.is(tidy, tidy.trim())
      t.false(/[/\\"\n\r]/.test(tidy))
    }),
  )
})

test('random bytes are either accepted as a known file type or rejected with a reason', async (t) => {
  await fc.assert(
    fc.property(
      fc.uint8Array({maxLength: 400}),
      fc.constantFrom('PK\x03\x04', '%PDF', '', '\x89PNG\r\n\x1a\n'),
      async (tail, head) => {
        const known = await detectFileKind('a.pdf', Buffer.concat([Buffer.from(head, 'latin1'), tail]))
        if (known.ok) t.is(known.mediaType, 'application/pdf')
        else t.regex(known.problem.key, /^file\./)
      },
    ),
    {numRuns: 300},
  )
})

test('a truncated picture is still accepted as a picture, and source code is accepted as text', async (t) => {
  t.is(await reason('ภาพ.png', sampleFileBytes.png.subarray(0, 40)), null)
  t.is(await reason('file-kind.test.txt', readFileSync(import.meta.filename)), null)
})
