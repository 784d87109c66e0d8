export const decorations = {
  whyDropped: 'กรมต้นสังกัดเสนอขอเองแล้ว',
  gazette: 'ตัวอย่าง เล่ม 000 ตอนที่ 0 ข',
}
