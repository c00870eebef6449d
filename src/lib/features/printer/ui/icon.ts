export const printerIcon = 'M7 9V4h10v5M7 16H4V9h16v7h-3M7 13h10v7H7z';
