// The laws that papers cite, by their full names.
export const act = 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551'
export const corruptionAct = 'พระราชบัญญัติประกอบรัฐธรรมนูญว่าด้วยการป้องกันและปราบปรามการทุจริต พ.ศ. 2561'
/** No text of it is at hand, so it is cited without a clause. */
export const regulation = 'กฎ ก.พ. ว่าด้วยการดำเนินการทางวินัย พ.ศ. 2556'
