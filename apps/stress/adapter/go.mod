module lab/adapter

go 1.15
