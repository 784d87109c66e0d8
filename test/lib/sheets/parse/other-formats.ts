// Builds small test files in the spreadsheet formats that offices use besides .xlsx.
import {buildTestZip} from '../../../support/formats/zip.ts'

/** Encodes Thai text as Windows-874, the legacy code page with one byte per character. */
export const encodeWindows874 = (text: string) =>
  Buffer.from([...text].map((letter) => (letter >= 'ก' ? letter.charCodeAt(0) - 0x0e00 + 0xa0 : letter.charCodeAt(0))))

export const buildOdsFile = (tables: string, styles = '', manifest = '') =>
  buildTestZip({
    'META-INF/manifest.xml': `<manifest:manifest>${manifest}</manifest:manifest>`,
    'styles.xml': `<office:styles>${styles}</office:styles>`,
    'content.xml': `<office:spreadsheet>${tables}</office:spreadsheet>`,
  })

export const buildXml2003Workbook = (content: string) =>
  Buffer.from(
    `<?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet">${content}</Workbook>`,
  )
