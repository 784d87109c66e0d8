// The full names of the laws that disciplinary documents cite.
export const civilServiceAct = 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551'
export const antiCorruptionAct = 'พระราชบัญญัติประกอบรัฐธรรมนูญว่าด้วยการป้องกันและปราบปรามการทุจริต พ.ศ. 2561'
/**
 * The Civil Service Commission's regulation on disciplinary procedure. Its text was not available, so documents cite it
 * without a clause.
 */
export const disciplinaryRegulation = 'กฎ ก.พ. ว่าด้วยการดำเนินการทางวินัย พ.ศ. 2556'
