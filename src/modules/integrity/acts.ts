// The full names of the laws that disciplinary documents cite.
export const civilServiceAct = 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551'
export const antiCorruptionAct = 'พระราชบัญญัติประกอบรัฐธรรมนูญว่าด้วยการป้องกันและปราบปรามการทุจริต พ.ศ. 2561'

/** A marked place in a shipped wording, for a legal detail that could not be confirmed. The office writes its own. */
export const markPlaceForOffice = (what: string): string => `${'.'.repeat(20)} (ระบุ${what})`

/**
 * The Civil Service Commission's regulation on disciplinary procedure. Its text was not available, so documents cite it
 * without a clause.
 */
export const disciplinaryRegulation = 'กฎ ก.พ. ว่าด้วยการดำเนินการทางวินัย พ.ศ. 2556'
